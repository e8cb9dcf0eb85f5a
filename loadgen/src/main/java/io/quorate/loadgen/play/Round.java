package io.quorate.loadgen.play;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The client history of one set of keys. Each round uses new keys, so that it can be checked
 * independently. Thread-safe.
 */
final class Round {

  /** The invocation of an operation. */
  record Invocation(long nanos, String node, String key, Kind kind, @Nullable String value) {}

  private record Recheck(String key, long nanos) {}

  private static final long RECHECK_DELAY_NANOS = Duration.ofSeconds(4).toNanos();

  final int number;

  /** The operations that the cluster guarantees to be linearizable. */
  private final List<Operation> guaranteedHistory = new ArrayList<>();

  /** All operations, treating even writes with w=0 and local reads as if they were linearizable. */
  private final List<Operation> fullHistory = new ArrayList<>();

  private final IdentityHashMap<Invocation, Boolean> pending = new IdentityHashMap<>();

  /** Keys that are written once, to be read again some time later. */
  private final Queue<Recheck> rechecks = new ArrayDeque<>();

  /** Values written with w=0: they may be read and then lost. */
  private final Set<String> unguaranteed = new HashSet<>();

  Round(int number) {
    this.number = number;
  }

  synchronized Invocation begin(String node, String key, Kind kind, @Nullable String value) {
    Invocation invocation = new Invocation(System.nanoTime(), node, key, kind, value);
    pending.put(invocation, true);
    return invocation;
  }

  /** Completes a write that has received a response or never will. */
  synchronized void written(
      Invocation write, Outcome outcome, @Nullable Revision revision, boolean guaranteed) {
    pending.remove(write);
    fullHistory.add(operation(write, write.kind, write.value, revision, outcome));
    Outcome safe = guaranteed || outcome != Outcome.OK ? outcome : Outcome.UNKNOWN;
    guaranteedHistory.add(operation(write, write.kind, write.value, revision, safe));
    // Once any write has used w=0, a write with an unknown outcome may have used it, too.
    boolean maybe = outcome == Outcome.UNKNOWN && !unguaranteed.isEmpty();
    if ((!guaranteed || maybe) && write.value != null) {
      unguaranteed.add(write.value);
    }
  }

  /** Completes a successful read. */
  synchronized void read(Invocation read, @Nullable String value, @Nullable Revision revision) {
    pending.remove(read);
    // Checked as if every read were linearizable.
    fullHistory.add(operation(read, Kind.CONFIRMED_READ, value, revision, Outcome.OK));
    if (read.kind == Kind.CONFIRMED_READ) {
      guaranteedHistory.add(operation(read, read.kind, value, revision, Outcome.OK));
    }
  }

  /** Discards a failed read: its client observed nothing. */
  synchronized void discard(Invocation read) {
    pending.remove(read);
  }

  private static Operation operation(
      Invocation invocation,
      Kind kind,
      @Nullable String value,
      @Nullable Revision revision,
      Outcome outcome) {
    return new Operation(
        invocation.nanos,
        outcome == Outcome.UNKNOWN ? Operation.NEVER : System.nanoTime(),
        invocation.node + (invocation.kind == Kind.LOCAL_READ ? ", locally" : ""),
        "",
        invocation.key,
        kind,
        value,
        revision,
        outcome);
  }

  /** Schedules a later read of this key. */
  synchronized void readLater(String key) {
    rechecks.add(new Recheck(key, System.nanoTime() + RECHECK_DELAY_NANOS));
  }

  /**
   * The next key that is to be read again.
   *
   * @param now whether to ignore the scheduled time
   * @return null if there is none
   */
  synchronized @Nullable String toRead(boolean now) {
    Recheck first = rechecks.peek();
    if (first == null || (!now && first.nanos - System.nanoTime() > 0)) {
      return null;
    }
    rechecks.remove();
    return first.key;
  }

  synchronized boolean isIdle() {
    return pending.isEmpty();
  }

  /** All keys that were written. */
  synchronized Set<String> keys() {
    return guaranteedHistory.stream()
        .filter(one -> one.kind() == Kind.PUT)
        .map(Operation::key)
        .collect(Collectors.toSet());
  }

  synchronized int size() {
    return fullHistory.size();
  }

  synchronized List<Operation> guaranteedHistory() {
    return withPending(
        guaranteedHistory.stream()
            .filter(one -> one.kind() == Kind.PUT || !unguaranteed.contains(one.value()))
            .toList());
  }

  synchronized List<Operation> fullHistory() {
    return withPending(fullHistory);
  }

  /** Adds the pending writes, which may have taken effect. */
  private List<Operation> withPending(List<Operation> completed) {
    List<Operation> all = new ArrayList<>(completed);
    for (Invocation invocation : pending.keySet()) {
      if (invocation.kind == Kind.PUT) {
        all.add(operation(invocation, invocation.kind, invocation.value, null, Outcome.UNKNOWN));
      }
    }
    return all;
  }
}
