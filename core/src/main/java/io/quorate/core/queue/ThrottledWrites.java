package io.quorate.core.queue;

import io.quorate.core.data.Invariants;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The queue's index of the writes that wait for followers to catch up, oldest first. */
final class ThrottledWrites {

  private final Set<QueuedWrite> writes = new LinkedHashSet<>();

  /** How many of the writes each connection has. Invariant: no count is 0. */
  private final Map<Integer, Integer> byConnection = new HashMap<>();

  private long heapBytes;

  void add(QueuedWrite write) {
    writes.add(write);
    heapBytes += write.chargedBytes;
    byConnection.merge(write.request.waiter().connection(), 1, Integer::sum);
  }

  void remove(QueuedWrite write) {
    boolean removed = writes.remove(write);
    Invariants.check(removed, "a queued write is in the index of its state");
    heapBytes -= write.chargedBytes;
    byConnection.computeIfPresent(
        write.request.waiter().connection(), (same, count) -> count == 1 ? null : count - 1);
  }

  @Nullable QueuedWrite oldest() {
    return writes.isEmpty() ? null : writes.iterator().next();
  }

  boolean isEmpty() {
    return writes.isEmpty();
  }

  int size() {
    return writes.size();
  }

  long heapBytes() {
    return heapBytes;
  }

  /** Whether one of the writes came on this connection; 0 stands for none. */
  boolean includesConnection(int connection) {
    return connection != 0 && byConnection.containsKey(connection);
  }
}
