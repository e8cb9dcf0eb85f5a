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
 * of a connection is in its lane, so that a connection's writes keep their order and hold up no
 * other lane.
 */
final class ThrottledWrites<W> {

  private static final class Lane<W> {
    final WriteLane kind;

    /** Oldest first. */
    final Set<Place<W>> writes = new LinkedHashSet<>();

    /** Lanes of equal rank are served in the order of this number (fair queueing). */
    long servedBytes;

    /** The deadline of the write that came last, even if it is behind another of its connection. */
    long newestDeadlineNanos;

    /** The newest of all its writes, including those that are behind others of their connection. */
    @Nullable Place<W> newest;

    /** The heap of all those writes. */
    long heapBytes;

    Lane(WriteLane kind) {
      this.kind = kind;
    }
  }

  private static final Comparator<Lane<?>> TURNS =
      Comparator.<Lane<?>, Boolean>comparing(lane -> !lane.kind.isForLocks())
          .thenComparing(lane -> lane.kind.hasSmallerQuorum())
          .thenComparingLong(lane -> lane.servedBytes);

  private final Map<WriteLane, Lane<W>> lanes = new LinkedHashMap<>();

  /** The lanes that have writes. Invariant: sorted by {@link #TURNS}. */
  private final List<Lane<W>> occupied = new ArrayList<>();

  /** The newest write of each connection, which links to the earlier ones. */
  private final Map<Integer, Place<W>> newestByConnection = new HashMap<>();

  /** Where a lane resumes after it was empty. It saves up no turns meanwhile. */
  private long currentServedBytes;

  /** The same for the lanes of smaller quorums, which take turns only with each other. */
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
      enterLane(write);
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
      enterLane(later);
    }
    leaveLane(write);
  }

  private void linkAsNewest(Place<W> write) {
    Lane<W> lane = laneOf(write);
    lane.newestDeadlineNanos = write.request.deadlineNanos();
    write.olderInLane = lane.newest;
    if (lane.newest != null) {
      lane.newest.newerInLane = write;
    }
    lane.newest = write;
  }

  private void unlink(Place<W> write) {
    Place<W> older = write.olderInLane;
    Place<W> newer = write.newerInLane;
    write.olderInLane = null;
    write.newerInLane = null;
    if (older != null) {
      older.newerInLane = newer;
    }
    if (newer == null) {
      laneOf(write).newest = older;
    } else {
      newer.olderInLane = older;
    }
  }

  private void count(Place<W> write, int sign) {
    laneOf(write).heapBytes += sign * write.heapBytes;
    if (write.lane.hasOtherQuorum()) {
      otherQuorums += sign;
      otherQuorumBytes += sign * write.heapBytes;
    }
  }

  private void enterLane(Place<W> write) {
    Lane<W> lane = laneOf(write);
    if (lane.writes.isEmpty()) {
      long resumeBytes =
          lane.kind.hasSmallerQuorum() ? smallerQuorumsServedBytes : currentServedBytes;
      lane.servedBytes = Math.max(lane.servedBytes, resumeBytes);
      occupied.add(lane);
      occupied.sort(TURNS);
    }
    lane.writes.add(write);
  }

  private void leaveLane(Place<W> write) {
    Lane<W> lane = laneOf(write);
    boolean removed = lane.writes.remove(write);
    Invariants.check(removed, "a queued write is in the index of its state");
    if (lane.writes.isEmpty()) {
      occupied.remove(lane);
    }
  }

  /** A write of this size has gone to the leader, which moves its lane back in the turns. */
  void onServed(WriteLane kind, long bytes) {
    Lane<W> lane = Objects.requireNonNull(lanes.get(kind));
    if (kind.hasSmallerQuorum()) {
      smallerQuorumsServedBytes = lane.servedBytes;
    } else if (kind.takesTurns()) {
      currentServedBytes = lane.servedBytes;
    }
    lane.servedBytes += bytes;
    occupied.sort(TURNS);
  }

  private Lane<W> laneOf(Place<W> write) {
    return lanes.computeIfAbsent(write.lane, Lane::new);
  }

  /** The oldest write of the lane with this place in the turns, from 0; null beyond the last. */
  @Nullable Place<W> first(int place) {
    return place < occupied.size() ? occupied.get(place).writes.iterator().next() : null;
  }

  boolean isEmpty() {
    return occupied.isEmpty();
  }

  boolean includesLane(WriteLane kind) {
    Lane<W> lane = lanes.get(kind);
    return lane != null && !lane.writes.isEmpty();
  }

  /** Whether one of the writes came on this connection; 0 stands for none. */
  boolean includesConnection(int connection) {
    return newestByConnection.containsKey(connection);
  }

  /** The deadline of the newest write in the same lane. */
  long newestDeadlineNanos(Place<W> write) {
    return laneOf(write).newestDeadlineNanos;
  }

  /**
   * The write that gives up its space for a new one in this lane; null if none does. That is the
   * newest write of the other quorum that takes the most heap. A quorum keeps its last write, and
   * so its turn, and yields to another such quorum only until both take the same.
   */
  @Nullable Place<W> victimFor(WriteLane kind, long bytes) {
    Lane<W> own = lanes.get(kind);
    long mostKeptBytes = kind.hasOtherQuorum() ? bytes + (own == null ? 0 : own.heapBytes) : 0;
    Place<W> victim = null;
    for (Lane<W> lane : lanes.values()) {
      Place<W> newest = lane.newest;
      if (newest != null
          && lane.kind.hasOtherQuorum()
          && lane.heapBytes - newest.heapBytes > mostKeptBytes) {
        mostKeptBytes = lane.heapBytes - newest.heapBytes;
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
