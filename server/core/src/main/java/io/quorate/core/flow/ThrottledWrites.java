package io.quorate.core.flow;

import io.quorate.core.data.Invariants;
import io.quorate.core.flow.FlowControl.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The index of the writes that wait for capacity on the links or in the log. Only the oldest write
 * of a connection is in its class, so that a connection's writes keep their order and hold up no
 * other class.
 */
final class ThrottledWrites<W> {

  private static final class ClassQueue<W> {
    final WriteClass kind;

    /** Oldest first. */
    final Set<Place<W>> writes = new LinkedHashSet<>();

    /** Classes of equal rank are served in the order of this number (fair queueing). */
    long servedBytes;

    /** The deadline of the write that came last, even if it is behind another of its connection. */
    long newestDeadlineNanos;

    /** The newest of all its writes, including those that are behind others of their connection. */
    @Nullable Place<W> newest;

    /** The heap of all those writes. */
    long heapBytes;

    ClassQueue(WriteClass kind) {
      this.kind = kind;
    }
  }

  private static final Comparator<ClassQueue<?>> TURNS =
      Comparator.<ClassQueue<?>, Boolean>comparing(queue -> !queue.kind.isForLocks())
          .thenComparing(queue -> queue.kind.hasSmallerQuorum())
          .thenComparingLong(queue -> queue.servedBytes);

  private final Map<WriteClass, ClassQueue<W>> queues = new LinkedHashMap<>();

  /** The classes that have writes. Invariant: sorted by {@link #TURNS}. */
  private final List<ClassQueue<W>> occupied = new ArrayList<>();

  /** The newest write of each connection, which links to the earlier ones. */
  private final Map<Integer, Place<W>> newestByConnection = new HashMap<>();

  /** Where a class resumes after it was empty. It saves up no turns meanwhile. */
  private long currentServedBytes;

  /** The same for the classes of smaller quorums, which take turns only with each other. */
  private long smallerQuorumsServedBytes;

  /** The number and the heap of the writes that do not have the default quorum. */
  private int otherQuorums;

  private long otherQuorumBytes;

  void add(Place<W> write) {
    count(write, 1);
    linkAsNewest(write);
    int connection = write.request.waiter().connection();
    Place<W> earlier = connection == 0 ? null : newestByConnection.put(connection, write);
    if (earlier == null) {
      enterClass(write);
    } else {
      earlier.laterOfConnection = write;
      write.earlierOfConnection = earlier;
    }
  }

  void remove(Place<W> write) {
    count(write, -1);
    unlink(write);
    Place<W> earlier = write.earlierOfConnection;
    Place<W> later = write.laterOfConnection;
    write.earlierOfConnection = null;
    write.laterOfConnection = null;
    int connection = write.request.waiter().connection();
    if (later != null) {
      later.earlierOfConnection = earlier;
    } else if (earlier != null) {
      newestByConnection.put(connection, earlier);
    } else {
      newestByConnection.remove(connection);
    }
    if (earlier != null) {
      earlier.laterOfConnection = later;
      return;
    }
    if (later != null) {
      enterClass(later);
    }
    leaveClass(write);
  }

  private void linkAsNewest(Place<W> write) {
    ClassQueue<W> queue = queueOf(write);
    queue.newestDeadlineNanos = write.request.deadlineNanos();
    write.olderInClass = queue.newest;
    if (queue.newest != null) {
      queue.newest.newerInClass = write;
    }
    queue.newest = write;
  }

  private void unlink(Place<W> write) {
    Place<W> older = write.olderInClass;
    Place<W> newer = write.newerInClass;
    write.olderInClass = null;
    write.newerInClass = null;
    if (older != null) {
      older.newerInClass = newer;
    }
    if (newer == null) {
      queueOf(write).newest = older;
    } else {
      newer.olderInClass = older;
    }
  }

  private void count(Place<W> write, int sign) {
    queueOf(write).heapBytes += sign * write.heapBytes;
    if (write.writeClass.hasOtherQuorum()) {
      otherQuorums += sign;
      otherQuorumBytes += sign * write.heapBytes;
    }
  }

  private void enterClass(Place<W> write) {
    ClassQueue<W> queue = queueOf(write);
    if (queue.writes.isEmpty()) {
      long resumeBytes =
          queue.kind.hasSmallerQuorum() ? smallerQuorumsServedBytes : currentServedBytes;
      queue.servedBytes = Math.max(queue.servedBytes, resumeBytes);
      occupied.add(queue);
      occupied.sort(TURNS);
    }
    queue.writes.add(write);
  }

  private void leaveClass(Place<W> write) {
    ClassQueue<W> queue = queueOf(write);
    boolean removed = queue.writes.remove(write);
    Invariants.check(removed, "a queued write is in the index of its state");
    if (queue.writes.isEmpty()) {
      occupied.remove(queue);
    }
  }

  /** A write of this size has gone to the leader, which moves its class back in the turns. */
  void onServed(WriteClass kind, long bytes) {
    ClassQueue<W> queue = Objects.requireNonNull(queues.get(kind));
    if (kind.hasSmallerQuorum()) {
      smallerQuorumsServedBytes = queue.servedBytes;
    } else if (kind.takesTurns()) {
      currentServedBytes = queue.servedBytes;
    }
    queue.servedBytes += bytes;
    occupied.sort(TURNS);
  }

  private ClassQueue<W> queueOf(Place<W> write) {
    return queues.computeIfAbsent(write.writeClass, ClassQueue::new);
  }

  /** The oldest write of the class with this place in the turns, from 0; null beyond the last. */
  @Nullable Place<W> first(int place) {
    return place < occupied.size() ? occupied.get(place).writes.iterator().next() : null;
  }

  boolean isEmpty() {
    return occupied.isEmpty();
  }

  boolean includesClass(WriteClass kind) {
    ClassQueue<W> queue = queues.get(kind);
    return queue != null && !queue.writes.isEmpty();
  }

  /** Whether one of the writes came on this connection; 0 stands for none. */
  boolean includesConnection(int connection) {
    return newestByConnection.containsKey(connection);
  }

  /** The deadline of the newest write in the same class. */
  long newestDeadlineNanos(Place<W> write) {
    return queueOf(write).newestDeadlineNanos;
  }

  /**
   * The write that gives up its space for a new one in this class; null if none does. That is the
   * newest write of the other quorum that takes the most heap. A quorum keeps its last write, and
   * so its turn, and yields to another such quorum only until both take the same.
   */
  @Nullable Place<W> victimFor(WriteClass kind, long bytes) {
    ClassQueue<W> own = queues.get(kind);
    long mostKeptBytes = kind.hasOtherQuorum() ? bytes + (own == null ? 0 : own.heapBytes) : 0;
    Place<W> victim = null;
    for (ClassQueue<W> queue : queues.values()) {
      Place<W> newest = queue.newest;
      if (newest != null
          && queue.kind.hasOtherQuorum()
          && queue.heapBytes - newest.heapBytes > mostKeptBytes) {
        mostKeptBytes = queue.heapBytes - newest.heapBytes;
        victim = newest;
      }
    }
    return victim;
  }

  int otherQuorums() {
    return otherQuorums;
  }

  long otherQuorumBytes() {
    return otherQuorumBytes;
  }
}
