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

  private record ClassState(Allowance allowance, ClassLatency latency) {}

  private final WritePath writes;
  private final DefaultQuorum defaultQuorum;
  private final Followers followers;
  private final ReplicationPace pace;
  private final long linkTimeoutNanos;
  private final Map<WriteClass, ClassState> classes = new LinkedHashMap<>();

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

  WriteClass classOf(WriteRequest request) {
    if (keepsOrFreesLock(request)) {
      return WriteClass.LOCKS;
    }
    if (defaultQuorum.isMoreThan(request.writeQuorum(), request.zones())) {
      return otherQuorum(WriteClass.Kind.SMALLER_QUORUM, request);
    }
    if (defaultQuorum.isLessThan(request.writeQuorum(), request.zones())) {
      return otherQuorum(WriteClass.Kind.LARGER_QUORUM, request);
    }
    return request.sizeBytes() <= WriteRequest.SMALL_BYTES
        ? WriteClass.SMALL_DEFAULT
        : WriteClass.LARGE_DEFAULT;
  }

  /** Impossible quorums share their classes, so that requests cannot create any number of them. */
  private WriteClass otherQuorum(WriteClass.Kind kind, WriteRequest request) {
    int impossible = followers.size() + 2;
    return new WriteClass(
        kind, Math.min(request.writeQuorum(), impossible), Math.min(request.zones(), impossible));
  }

  /**
   * Whether the request renews keys, or deletes keys at a given revision, as a release or a
   * revocation does. With {@code w=0}, only a PATCH counts: nothing would slow down the others.
   */
  private static boolean keepsOrFreesLock(WriteRequest request) {
    if (request.isRenewal()) {
      return true;
    }
    return !request.skipsLog()
        && !request.anyChange(change -> change.condition().match() == null)
        && request.isRenewalOrDelete();
  }

  /**
   * Whether the request has to wait for the followers of the default quorum.
   *
   * @param hasTurn whether the links' spare capacity is this class's. If not, the request may use
   *     only what is set aside for its class
   */
  boolean holds(WriteRequest request, WriteClass writeClass, boolean hasTurn, long nowNanos) {
    if (writeClass.isForLocks()) {
      return false;
    }
    long able = pace.holdingMask(stateOf(writeClass).allowance().exceededThrough());
    if (defaultQuorum.isMetBy(able)) {
      return false;
    }
    if (writeClass.hasSmallerQuorum()) {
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
  boolean holdsForOwnQuorum(WriteRequest request, WriteClass writeClass, long nowNanos) {
    if (!writeClass.hasOtherQuorum()) {
      return false;
    }
    long able = pace.holdingMask(stateOf(writeClass).allowance().exceededThrough());
    if (suffice(able, request)) {
      return false;
    }
    able |=
        pace.withCapacityMask(request.sizeBytes()) | pace.withShareLeftMask(shareOf(writeClass));
    long timeoutNanos = request.deadlineNanos() - nowNanos;
    return !suffice(able, request)
        && suffice(followers.worthWaitingForMask(timeoutNanos, nowNanos), request);
  }

  private boolean suffice(long mask, WriteRequest request) {
    return Long.bitCount(mask) >= request.writeQuorum()
        && followers.zones().spannedBy(mask) >= request.zones();
  }

  /** How long the class's recent writes were pending, up to two link timeouts. */
  long latencyNanos(WriteClass writeClass) {
    return stateOf(writeClass).latency().nanos();
  }

  /** The request has become this many bytes of mutations, which end at this version. */
  void onAppended(WriteRequest request, long version, long bytes, long nowNanos) {
    WriteClass writeClass = classOf(request);
    ClassState state = stateOf(writeClass);
    state.allowance().onAppended(version, bytes);
    state.latency().onAppended(version, nowNanos);
    if (writeClass.hasOtherQuorum()) {
      pace.chargeShare(shareOf(writeClass), bytes);
    }
  }

  private static Quorums shareOf(WriteClass writeClass) {
    return writeClass.hasSmallerQuorum() ? Quorums.SMALLER : Quorums.LARGER;
  }

  void measureLatency(long nowNanos) {
    for (ClassState state : classes.values()) {
      state.latency().tick(writes::isVisible, nowNanos);
    }
  }

  private ClassState stateOf(WriteClass writeClass) {
    ClassState state = classes.get(writeClass);
    if (state == null) {
      state =
          new ClassState(
              new Allowance(pace.allowanceBytes()), new ClassLatency(2 * linkTimeoutNanos));
      classes.put(writeClass, state);
    }
    return state;
  }
}
