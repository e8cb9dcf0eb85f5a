package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The writes that became visible with fewer acknowledgements than their quorum, so that they hold
 * nothing back. They still collect acknowledgements, because a response or a lookup reports success
 * only for the full quorum. Bounded by {@link Admission}.
 */
final class StuckWrites {
  /** By last version. */
  private final TreeMap<Long, Write> writes = new TreeMap<>();

  int size() {
    return writes.size();
  }

  void add(Write write) {
    Invariants.check(write.state() == Write.State.PENDING, "only a pending write gets stuck");
    write.markStuck();
    writes.put(write.version(), write);
  }

  void remove(Write write) {
    writes.remove(write.version());
  }

  /** All writes, newest first. */
  Iterable<Write> newestFirst() {
    return writes.descendingMap().values();
  }

  /** The last version of the newest write; 0 if there is none. */
  long newestVersion() {
    return writes.isEmpty() ? 0 : writes.lastKey();
  }

  /** The write that contains this version; null if there is none. */
  @Nullable Write covering(long version) {
    Map.Entry<Long, Write> next = writes.ceilingEntry(version);
    return next == null || next.getValue().firstVersion() > version ? null : next.getValue();
  }

  /** The writes in (after, through], oldest first, in a new list. */
  List<Write> between(long after, long through) {
    return writes.isEmpty()
        ? List.of()
        : List.copyOf(writes.subMap(after, false, through, true).values());
  }
}
