package io.quorate.it.undo;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A test's own record of every write to a cluster, and the checker of earlier states. The record is
 * built only from the responses to the writes, and never from a watch or a backup. Thread-safe.
 */
final class Ledger {

  /** A put, or a delete if the value is null. */
  record Change(Revision revision, String key, @Nullable Value value) {}

  /** The wall clock before a request was first sent, and after its response had arrived. */
  record Span(long sentMillis, long confirmedMillis) {}

  /** Changes that are applied atomically, in the order of their revisions. */
  record Write(List<Change> changes, Span span) {
    Revision last() {
      return changes.get(changes.size() - 1).revision();
    }
  }

  /**
   * Keys that expired together, and are never written again. No client is told the revision of an
   * expiry, so two conditional writes bound it.
   *
   * @param present the revision of a write that created the keys, or required them to exist
   * @param absent the revision of a write that required them to be absent
   */
  record Expiry(Set<String> keys, Revision present, Revision absent) {}

  /** The state at a time may lack the writes of this period before it. */
  static final Duration TIME_TOLERANCE = Duration.ofSeconds(5);

  private final List<Write> writes = new ArrayList<>();
  private final List<Expiry> expiries = new ArrayList<>();

  synchronized void add(Write write) {
    writes.add(write);
  }

  synchronized void add(Expiry expiry) {
    expiries.add(expiry);
  }

  synchronized int size() {
    return writes.size();
  }

  /** In the order of their revisions. */
  synchronized List<Write> writes() {
    writes.sort(comparing(Write::last));
    return List.copyOf(writes);
  }

  synchronized List<Expiry> expiries() {
    return List.copyOf(expiries);
  }

  Revision newest() {
    List<Write> all = writes();
    return all.get(all.size() - 1).last();
  }

  /** Asserts that these are exactly the keys and values at this revision. */
  void assertStateAt(Revision revision, Map<String, Value> actual) {
    assertState(revision, revision, actual);
  }

  /** The same for a node that was started on the state, where keys have gone on expiring. */
  void assertRestoredStateAt(Revision revision, Map<String, Value> actual) {
    assertState(revision, newest(), actual);
  }

  private void assertState(Revision revision, Revision expiredUpTo, Map<String, Value> actual) {
    Map<String, Value> expected = stateAt(revision);
    for (Expiry expiry : expiries()) {
      boolean mayHaveExpired = expiredUpTo.isAfter(expiry.present());
      if (mayHaveExpired && expiry.keys().stream().noneMatch(actual::containsKey)) {
        expected.keySet().removeAll(expiry.keys());
      }
    }
    assertThat(actual).as("the state at %s", revision).containsExactlyInAnyOrderEntriesOf(expected);
  }

  /**
   * Asserts that this revision may stand for a time: it has no write that was sent later, and every
   * write that was confirmed well before.
   */
  void assertRevisionAt(Instant time, Revision revision) {
    for (Write write : writes()) {
      if (write.last().isAfter(revision)) {
        assertThat(Instant.ofEpochMilli(write.span().confirmedMillis()))
            .as("the time of %s, which revision %s for %s lacks", write.last(), revision, time)
            .isAfterOrEqualTo(time.minus(TIME_TOLERANCE));
      } else {
        assertThat(Instant.ofEpochMilli(write.span().sentMillis()))
            .as("the time of %s, which revision %s for %s has", write.last(), revision, time)
            .isBeforeOrEqualTo(time);
      }
    }
  }

  /** The state after the last whole write up to this revision, with keys that may still live. */
  Map<String, Value> stateAt(Revision revision) {
    Map<String, Value> state = new TreeMap<>();
    for (Write write : writes()) {
      if (write.last().isAfter(revision)) {
        break;
      }
      for (Change change : write.changes()) {
        state.compute(change.key(), (key, earlier) -> change.value());
      }
    }
    for (Expiry expiry : expiries()) {
      if (!expiry.absent().isAfter(revision)) {
        state.keySet().removeAll(expiry.keys());
      }
    }
    return state;
  }

  /**
   * The state that a revert of this prefix must leave. A key stays as it is if it has a time to
   * live or a lease, then or now.
   */
  Map<String, Value> revertedTo(Revision revision, String prefix, Map<String, Value> now) {
    Map<String, Value> then = stateAt(revision);
    Set<String> keys = new HashSet<>(then.keySet());
    keys.addAll(now.keySet());
    Map<String, Value> reverted = new TreeMap<>(now);
    for (String key : keys) {
      if (key.startsWith(prefix) && isPlainOrAbsent(then, key) && isPlainOrAbsent(now, key)) {
        reverted.compute(key, (same, current) -> then.get(key));
      }
    }
    return reverted;
  }

  /** The state in which every key of this prefix is as it was at the revision. */
  Map<String, Value> whollyRevertedTo(Revision revision, String prefix, Map<String, Value> now) {
    Map<String, Value> reverted = stateAt(revision);
    reverted.keySet().removeIf(key -> !key.startsWith(prefix));
    now.forEach(
        (key, value) -> {
          if (!key.startsWith(prefix)) {
            reverted.put(key, value);
          }
        });
    return reverted;
  }

  /** The keys of this prefix that had a value at the revision, and have another or none now. */
  Set<String> keysNotBack(Revision revision, String prefix, Map<String, Value> now) {
    Map<String, Value> then = stateAt(revision);
    then.entrySet().removeAll(now.entrySet());
    then.keySet().removeIf(key -> !key.startsWith(prefix));
    return then.keySet();
  }

  private static boolean isPlainOrAbsent(Map<String, Value> state, String key) {
    Value value = state.get(key);
    return value == null || value.isPlain();
  }
}
