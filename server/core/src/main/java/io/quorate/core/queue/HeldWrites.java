package io.quorate.core.queue;

import io.quorate.core.data.Invariants;
import io.quorate.core.kv.WriteRequest;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of the writes that wait for a leader. A leader may take one quorum before another, so
 * each quorum waits separately. A write joins its quorum only once no earlier write of its
 * connection is held. Otherwise a default write would pass a write of its key with {@code w=all},
 * and the key would keep the earlier value.
 */
final class HeldWrites {

  /** What a held write may wait for. */
  private record Quorum(int followers, int zones) {}

  private record Position(int connection, long arrival) {}

  private static final Comparator<QueuedWrite> OLDEST_FIRST =
      Comparator.comparingLong(write -> write.arrival);

  /** The writes that wait for nothing but their quorum. Invariant: no set is empty. */
  private final Map<Quorum, TreeSet<QueuedWrite>> byQuorum = new LinkedHashMap<>();

  /** The writes that have a connection. Invariant: the oldest of each is in {@link #byQuorum}. */
  private final TreeMap<Position, QueuedWrite> byConnection =
      new TreeMap<>(
          Comparator.comparingInt(Position::connection).thenComparingLong(Position::arrival));

  boolean isEmpty() {
    return byQuorum.isEmpty();
  }

  /**
   * Whether a new request has to wait behind a held write of its connection. A renewal does not,
   * because its key might expire meanwhile.
   */
  boolean blocks(WriteRequest request) {
    return !byConnection.isEmpty()
        && oldestOf(request.waiter().connection()) != null
        && !request.isRenewal();
  }

  /** Adds a write that has arrived after all the others. */
  void add(QueuedWrite write) {
    if (!blocks(write.request)) {
      joinQuorum(write);
    }
    Position position = positionOf(write);
    if (position.connection() != 0) {
      byConnection.put(position, write);
    }
  }

  void remove(QueuedWrite write) {
    Position position = positionOf(write);
    boolean hadConnection = byConnection.remove(position, write);
    boolean hadQuorum = leaveQuorum(write);
    Invariants.check(hadConnection || hadQuorum, "a queued write is in the index of its state");
    QueuedWrite next = oldestOf(position.connection());
    if (next != null) {
      joinQuorum(next);
    }
  }

  /** The oldest write that is behind no other and whose quorum passes the test, or null. */
  @Nullable QueuedWrite oldest(Predicate<WriteRequest> test) {
    QueuedWrite oldest = null;
    for (TreeSet<QueuedWrite> same : byQuorum.values()) {
      QueuedWrite first = same.first();
      if ((oldest == null || first.arrival < oldest.arrival) && test.test(first.request)) {
        oldest = first;
      }
    }
    return oldest;
  }

  private @Nullable QueuedWrite oldestOf(int connection) {
    var first = byConnection.ceilingEntry(new Position(connection, Long.MIN_VALUE));
    return first != null && first.getKey().connection() == connection ? first.getValue() : null;
  }

  private void joinQuorum(QueuedWrite write) {
    byQuorum.computeIfAbsent(quorumOf(write), absent -> new TreeSet<>(OLDEST_FIRST)).add(write);
  }

  private boolean leaveQuorum(QueuedWrite write) {
    Quorum quorum = quorumOf(write);
    TreeSet<QueuedWrite> same = byQuorum.get(quorum);
    if (same == null || !same.remove(write)) {
      return false;
    }
    if (same.isEmpty()) {
      byQuorum.remove(quorum);
    }
    return true;
  }

  private static Quorum quorumOf(QueuedWrite write) {
    return new Quorum(write.request.writeQuorum(), write.request.zones());
  }

  private static Position positionOf(QueuedWrite write) {
    return new Position(write.request.waiter().connection(), write.arrival);
  }
}
