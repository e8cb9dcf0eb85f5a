package io.quorate.core.queue;

import io.quorate.core.data.Refusal;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.write.WriteLane;
import org.jspecify.annotations.Nullable;

/** Decides which writes wait for capacity on the links, and which of them goes next. */
final class Throttle {

  static final Refusal STILL_BEHIND =
      new Refusal(
          Refusal.Kind.QUEUE_TIMEOUT,
          "the followers have not caught up with earlier writes in time; send the write again");

  private final ThrottledWrites throttled;
  private final LeaderAvailability availability;
  private final long linkTimeoutNanos;

  /** Until when the load counts as more than the timeouts of its writes allow. */
  private long sheddingUntilNanos = Long.MIN_VALUE;

  Throttle(ThrottledWrites throttled, LeaderAvailability availability, long linkTimeoutNanos) {
    this.throttled = throttled;
    this.availability = availability;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /**
   * Whether a request joins the throttled writes. It passes none of its own connection, and none of
   * its own lane, or small writes could starve a large one. A retry writes nothing.
   */
  boolean mustWait(WriteRequest request, WriteLane lane, Leader leader, long nowNanos) {
    if (awaitsOwnQuorum(request, lane, leader, nowNanos)) {
      return true;
    }
    if (throttled.isEmpty()) {
      return isHeldBack(request, lane, /* hasTurn= */ true, leader, nowNanos);
    }
    if (throttled.includesConnection(request.waiter().connection())) {
      return true;
    }
    if (lane != WriteLane.LOCKS && throttled.includesLane(lane)) {
      return !leader.writes().isRetry(request);
    }
    return isHeldBack(request, lane, !throttled.anyAwaitsTurn(), leader, nowNanos);
  }

  /** Whether the request has a smaller quorum than the default, and would have to wait. */
  boolean holdsSmallerQuorum(WriteRequest request, Leader leader, long nowNanos) {
    WriteLane lane = leader.writes().backPressure().laneOf(request);
    return lane == WriteLane.SMALLER_QUORUM
        && isHeldBack(request, lane, !throttled.anyAwaitsTurn(), leader, nowNanos);
  }

  /**
   * Whether a write in the line of its key has to wait for the links of the default quorum. Small
   * ones, such as the acquisition of a lock, never do.
   */
  boolean holdsInLine(QueuedWrite write, Leader leader, long nowNanos) {
    if (!(write instanceof WaitingWrite) || write.request.sizeBytes() <= WriteRequest.SMALL_BYTES) {
      return false;
    }
    WriteLane lane = leader.writes().backPressure().laneOf(write.request);
    return lane.takesTurns()
        && isHeldBack(write.request, lane, /* hasTurn= */ true, leader, nowNanos);
  }

  private static boolean awaitsOwnQuorum(
      WriteRequest request, WriteLane lane, Leader leader, long nowNanos) {
    return leader.writes().backPressure().holdsForOwnQuorum(request, lane, nowNanos)
        && !leader.writes().isRetry(request);
  }

  private static boolean isHeldBack(
      WriteRequest request, WriteLane lane, boolean hasTurn, Leader leader, long nowNanos) {
    return leader.writes().backPressure().holds(request, lane, hasTurn, nowNanos)
        && !leader.writes().isRetry(request);
  }

  /**
   * The throttled write that need not wait any longer; null if there is none. The links' capacity
   * is kept for the lane whose turn it is, or smaller writes would take it as soon as it is free.
   */
  @Nullable QueuedWrite next(@Nullable Leader leader, long nowNanos) {
    boolean hasTurn = true;
    for (int place = 0; ; place++) {
      QueuedWrite first = throttled.first(place);
      if (first == null) {
        return null;
      }
      if (availability.mustWait(first.request, nowNanos)) {
        continue;
      }
      if (leader == null) {
        return first;
      }
      // A lane that waits only for further followers keeps no turn, or it would hold up the others.
      if (isHeldBack(first.request, first.lane, hasTurn, leader, nowNanos)) {
        hasTurn = false;
      } else if (!awaitsOwnQuorum(first.request, first.lane, leader, nowNanos)) {
        return first;
      }
    }
  }

  /**
   * Whether to refuse a write whose turn has come, because it would time out before it is confirmed
   * and a later write would not. Under lasting overload, every write reaches the front just before
   * its deadline. If those took the links, no client would get a confirmation at all.
   *
   * <p>A load that only just fits its timeouts loses no write. But once a write has been shed, the
   * next ones need a margin, because the latency varies. The newest write always has that margin.
   */
  boolean sheds(QueuedWrite write, Leader leader, long nowNanos) {
    long latencyNanos = leader.writes().backPressure().latencyNanos(write.lane);
    long spareNanos = throttled.newestDeadlineNanos(write) - nowNanos - latencyNanos;
    long marginNanos = nowNanos < sheddingUntilNanos ? Math.min(latencyNanos, spareNanos) / 2 : 0;
    long neededNanos = latencyNanos + marginNanos;
    long leftNanos = write.request.deadlineNanos() - nowNanos;
    // The latency may date from an earlier load, unless the write has spent its time in this one.
    boolean tooLate = leftNanos < Math.min(neededNanos, nowNanos - write.throttledNanos);
    boolean sheds =
        tooLate
            && write.lane != WriteLane.LOCKS
            && spareNanos >= 0
            && !leader.writes().isRetry(write.request);
    if (sheds) {
      sheddingUntilNanos = nowNanos + linkTimeoutNanos;
    }
    return sheds;
  }

  /** Whether a write with the default quorum has waited for over half a link timeout. */
  boolean isCongested(long nowNanos) {
    for (int place = 0; ; place++) {
      QueuedWrite first = throttled.first(place);
      if (first == null) {
        return false;
      }
      if (first.lane.hasDefaultQuorum() && nowNanos - first.throttledNanos > linkTimeoutNanos / 2) {
        return true;
      }
    }
  }
}
