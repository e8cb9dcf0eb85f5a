package io.quorate.core.flow;

import io.quorate.core.data.Invariants;
import io.quorate.core.flow.FlowControl.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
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

    /** The lanes that take turns are served in the order of this number (fair queueing). */
    long servedBytes;

    /** The deadline of the write that came last, even if it is behind another of its connection. */
    long newestDeadlineNanos;

    Lane(WriteLane kind) {
      this.kind = kind;
    }
  }

  private static final Comparator<Lane<?>> TURNS =
      Comparator.<Lane<?>, Boolean>comparing(lane -> lane.kind != WriteLane.LOCKS)
          .thenComparing(lane -> lane.kind == WriteLane.SMALLER_QUORUM)
          .thenComparingLong(lane -> lane.servedBytes);

  private final Map<WriteLane, Lane<W>> lanes = new EnumMap<>(WriteLane.class);

  /** The lanes that have writes. Invariant: sorted by {@link #TURNS}. */
  private final List<Lane<W>> occupied = new ArrayList<>();

  /** The newest write of each connection, which links to the earlier ones. */
  private final Map<Integer, Place<W>> newestByConnection = new HashMap<>();

  /** Where a lane resumes after it was empty. It saves up no turns meanwhile. */
  private long currentServedBytes;

  /** The number and the heap of the writes that do not have the default quorum. */
  private int otherQuorums;

  private long otherQuorumBytes;

  ThrottledWrites() {
    for (WriteLane kind : WriteLane.values()) {
      lanes.put(kind, new Lane<>(kind));
    }
  }

  void add(Place<W> write) {
    count(write, 1);
    laneOf(write).newestDeadlineNanos = write.request.deadlineNanos();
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

  private void count(Place<W> write, int sign) {
    if (write.lane.hasOtherQuorum()) {
      otherQuorums += sign;
      otherQuorumBytes += sign * write.heapBytes;
    }
  }

  private void enterLane(Place<W> write) {
    Lane<W> lane = laneOf(write);
    if (lane.writes.isEmpty()) {
      lane.servedBytes = Math.max(lane.servedBytes, currentServedBytes);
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
    if (kind.takesTurns()) {
      Lane<W> lane = Objects.requireNonNull(lanes.get(kind));
      currentServedBytes = lane.servedBytes;
      lane.servedBytes += bytes;
      occupied.sort(TURNS);
    }
  }

  private Lane<W> laneOf(Place<W> write) {
    return Objects.requireNonNull(lanes.get(write.lane));
  }

  /** The oldest write of the lane with this place in the turns, from 0; null beyond the last. */
  @Nullable Place<W> first(int place) {
    return place < occupied.size() ? occupied.get(place).writes.iterator().next() : null;
  }

  boolean isEmpty() {
    return occupied.isEmpty();
  }

  boolean includesLane(WriteLane kind) {
    return !Objects.requireNonNull(lanes.get(kind)).writes.isEmpty();
  }

  /** Whether one of the writes came on this connection; 0 stands for none. */
  boolean includesConnection(int connection) {
    return newestByConnection.containsKey(connection);
  }

  /** Whether a write of a lane that {@linkplain WriteLane#takesTurns takes turns} waits. */
  boolean anyAwaitsTurn() {
    for (int place = 0; place < occupied.size(); place++) {
      if (occupied.get(place).kind.takesTurns()) {
        return true;
      }
    }
    return false;
  }

  /** The deadline of the newest write in the same lane. */
  long newestDeadlineNanos(Place<W> write) {
    return laneOf(write).newestDeadlineNanos;
  }

  int otherQuorums() {
    return otherQuorums;
  }

  long otherQuorumBytes() {
    return otherQuorumBytes;
  }
}
