package io.quorate.core.flow;

import io.quorate.core.flow.ReplicationPace.Quorums;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.write.WritePath;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keeps the links of the default quorum short. Nothing overtakes a write once it is on a link, so
 * the writes beyond the followers' {@link ReplicationPace pace} wait in the leader's queue, where a
 * renewal can pass them. One instance measures one leadership.
 */
final class BackPressure {

  private record Lane(Allowance allowance, LaneLatency latency) {}

  private final WritePath writes;
  private final DefaultQuorum defaultQuorum;
  private final Followers followers;
  private final ReplicationPace pace;
  private final long linkTimeoutNanos;
  private final Map<WriteLane, Lane> lanes = new LinkedHashMap<>();

  BackPressure(Leader leader, Backlog backlog) {
    LeaderLimits limits = leader.limits();
    this.writes = leader.writes();
    this.defaultQuorum = leader.defaultQuorum();
    this.followers = leader.followers();
    this.pace = new ReplicationPace(followers.all(), backlog, limits);
    this.linkTimeoutNanos = limits.linkTimeoutNanos();
  }

  ReplicationPace pace() {
    return pace;
  }

  /** Whether an earlier write has the request's idempotency key. A retry writes nothing. */
  boolean isRetry(WriteRequest request) {
    return writes.isRetry(request);
  }

  WriteLane laneOf(WriteRequest request) {
    if (keepsOrFreesLock(request)) {
      return WriteLane.LOCKS;
    }
    if (defaultQuorum.isMoreThan(request.writeQuorum(), request.zones())) {
      return otherQuorum(WriteLane.Kind.SMALLER_QUORUM, request);
    }
    if (defaultQuorum.isLessThan(request.writeQuorum(), request.zones())) {
      return otherQuorum(WriteLane.Kind.LARGER_QUORUM, request);
    }
    return request.sizeBytes() <= WriteRequest.SMALL_BYTES
        ? WriteLane.SMALL_DEFAULT
        : WriteLane.LARGE_DEFAULT;
  }

  /** Impossible quorums share their lanes, so that requests cannot create any number of them. */
  private WriteLane otherQuorum(WriteLane.Kind kind, WriteRequest request) {
    int impossible = followers.size() + 2;
    return new WriteLane(
        kind, Math.min(request.writeQuorum(), impossible), Math.min(request.zones(), impossible));
  }

  /**
   * Whether the request renews keys, or deletes keys at a given revision, as a release or a
   * revocation does. With {@code w=0}, only a PATCH counts: nothing would slow down the others.
   */
  private static boolean keepsOrFreesLock(WriteRequest request) {
    if (!request.anyChange(change -> !change.isRenewal())) {
      return true;
    }
    return !request.skipsLog()
        && !request.anyChange(change -> change.condition().match() == null)
        && request.isRenewalOrDelete();
  }

  /**
   * Whether the request has to wait for the followers of the default quorum.
   *
   * @param hasTurn whether the links' spare capacity is this lane's. If not, the request may use
   *     only what is set aside for its lane
   */
  boolean holds(WriteRequest request, WriteLane lane, boolean hasTurn, long nowNanos) {
    if (lane.isForLocks()) {
      return false;
    }
    long able = pace.holdingMask(stateOf(lane).allowance().exceededThrough());
    if (defaultQuorum.isMetBy(able)) {
      return false;
    }
    if (lane.hasSmallerQuorum()) {
      able |= pace.withShareLeftMask(Quorums.SMALLER);
      able |= hasTurn ? pace.withShortQueueMask(request.sizeBytes()) : 0;
      return !defaultQuorum.isMetBy(able) && isWorthWaiting(Followers.NO_TIMEOUT, nowNanos);
    }
    able |= hasTurn ? pace.withCapacityMask(request.sizeBytes()) : 0;
    // A write that cannot wait for the followers goes on, and the leader refuses it at once.
    return !defaultQuorum.isMetBy(able)
        && isWorthWaiting(request.deadlineNanos() - nowNanos, nowNanos);
  }

  private boolean isWorthWaiting(long timeoutNanos, long nowNanos) {
    return defaultQuorum.isMetBy(followers.worthWaitingForMask(timeoutNanos, nowNanos));
  }

  /**
   * Whether a request has to wait for the followers of its own quorum: the further ones of a larger
   * quorum, or those of a smaller one while the default quorum is lost. Otherwise a flood of such
   * writes would leave them ever further behind, until all time out. If other writes keep those
   * links full, the request gets a share of their pace.
   */
  boolean holdsForOwnQuorum(WriteRequest request, WriteLane lane, long nowNanos) {
    if (!lane.hasOtherQuorum()) {
      return false;
    }
    long able = pace.holdingMask(stateOf(lane).allowance().exceededThrough());
    if (suffice(able, request)) {
      return false;
    }
    able |= pace.withCapacityMask(request.sizeBytes()) | pace.withShareLeftMask(shareOf(lane));
    long timeoutNanos = request.deadlineNanos() - nowNanos;
    return !suffice(able, request)
        && suffice(followers.worthWaitingForMask(timeoutNanos, nowNanos), request);
  }

  private boolean suffice(long mask, WriteRequest request) {
    return Long.bitCount(mask) >= request.writeQuorum()
        && followers.zones().spannedBy(mask) >= request.zones();
  }

  /** How long the lane's recent writes were pending, up to two link timeouts. */
  long latencyNanos(WriteLane lane) {
    return stateOf(lane).latency().nanos();
  }

  /** The request has become this many bytes of mutations, which end at this version. */
  void onAppended(WriteRequest request, long version, long bytes, long nowNanos) {
    WriteLane lane = laneOf(request);
    Lane state = stateOf(lane);
    state.allowance().onAppended(version, bytes);
    state.latency().onAppended(version, nowNanos);
    if (lane.hasOtherQuorum()) {
      pace.chargeShare(shareOf(lane), bytes);
    }
  }

  private static Quorums shareOf(WriteLane lane) {
    return lane.hasSmallerQuorum() ? Quorums.SMALLER : Quorums.LARGER;
  }

  void measureLatency(long nowNanos) {
    for (Lane lane : lanes.values()) {
      lane.latency().tick(writes::isVisible, nowNanos);
    }
  }

  private Lane stateOf(WriteLane lane) {
    Lane state = lanes.get(lane);
    if (state == null) {
      state = new Lane(new Allowance(pace.allowanceBytes()), new LaneLatency(2 * linkTimeoutNanos));
      lanes.put(lane, state);
    }
    return state;
  }
}
