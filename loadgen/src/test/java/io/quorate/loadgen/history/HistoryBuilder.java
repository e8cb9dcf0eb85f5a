package io.quorate.loadgen.history;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history with explicit invocation and completion times. Operations use one key unless
 * another is given.
 */
final class HistoryBuilder {

  static final String KEY = "key";

  private final List<Operation> operations = new ArrayList<>();

  /** The epoch of the operations that are added next. */
  private long epoch = 1;

  /** Sets the epoch of the operations that are added next. */
  HistoryBuilder epoch(long next) {
    epoch = next;
    return this;
  }

  HistoryBuilder put(long from, long to, String value, long version) {
    return write(from, to, KEY, value, version, Outcome.OK);
  }

  HistoryBuilder delete(long from, long to, long version) {
    return write(from, to, KEY, null, version, Outcome.OK);
  }

  /**
   * A write that may take effect at any time, or never.
   *
   * @param value null for a delete
   * @param version 0 if no response reported one
   */
  HistoryBuilder unknown(long from, @Nullable String value, long version) {
    return write(from, Operation.NEVER, KEY, value, version, Outcome.UNKNOWN);
  }

  HistoryBuilder refused(long from, long to, @Nullable String value) {
    return write(from, to, KEY, value, 0, Outcome.NOT_APPLIED);
  }

  HistoryBuilder write(
      long from, long to, String key, @Nullable String value, long version, Outcome outcome) {
    Kind kind = value == null ? Kind.DELETE : Kind.PUT;
    return add(from, to, "leader", "a", key, kind, value, version, outcome);
  }

  /** A read that returns a value at its version; null and 0 if the key is absent. */
  HistoryBuilder confirmedRead(long from, long to, @Nullable String value, long version) {
    return add(from, to, "leader", "a", KEY, Kind.CONFIRMED_READ, value, version, Outcome.OK);
  }

  HistoryBuilder localRead(
      long from, String node, String incarnation, @Nullable String value, long version) {
    return add(from, from + 1, node, incarnation, KEY, Kind.LOCAL_READ, value, version, Outcome.OK);
  }

  HistoryBuilder finalRead(long from, String node, @Nullable String value, long version) {
    return add(from, from + 1, node, "a", KEY, Kind.FINAL_READ, value, version, Outcome.OK);
  }

  private HistoryBuilder add(
      long from,
      long to,
      String node,
      String incarnation,
      String key,
      Kind kind,
      @Nullable String value,
      long version,
      Outcome outcome) {
    Revision revision = version == 0 ? null : new Revision(epoch, version);
    operations.add(new Operation(from, to, node, incarnation, key, kind, value, revision, outcome));
    return this;
  }

  List<Violation> violations() {
    return HistoryChecker.violations(operations);
  }

  /** The guarantees that the history violates. */
  Set<Promise> violated() {
    return violations().stream()
        .map(Violation::promise)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Promise.class)));
  }
}
