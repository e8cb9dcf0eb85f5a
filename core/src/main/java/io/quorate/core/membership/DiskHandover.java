package io.quorate.core.membership;

import io.quorate.core.data.JointConfig;
import io.quorate.core.leader.Leader;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.TransferTargets;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.DiskMonitor;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.function.IntPredicate;

/**
 * Switches over from a leader whose disk is full or stays slow, to a follower with a better disk.
 * Without such a follower, or with too few others to confirm any write, the leader stays. So nodes
 * with the same fault do not pass the leadership around. Owned by {@code Node}.
 */
public final class DiskHandover {

  private static final int MAX_DOUBLINGS = 4;

  private static final int FORGET_TIMEOUTS = 4 << MAX_DOUBLINGS;

  private final RoleManager roles;
  private final NodeState state;
  private final DiskMonitor disk;
  private final SwitchoverBackoff backoff;
  private final NodeListener listener;

  /** Since when a handover has been called for without interruption. */
  private long dueSinceNanos = Long.MAX_VALUE;

  public DiskHandover(
      RoleManager roles,
      NodeState state,
      DiskMonitor disk,
      Switchover switchover,
      NodeListener listener,
      LeaderLimits limits) {
    this.roles = roles;
    this.state = state;

    this.disk = disk;
    this.listener = listener;
    this.backoff =
        new SwitchoverBackoff(
            switchover, limits.linkTimeoutNanos(), 1, MAX_DOUBLINGS, FORGET_TIMEOUTS);
  }

  /**
   * Runs the timer. The first attempt waits for a link timeout, by which a follower whose disk
   * fills or slows down at the same time has said so.
   *
   * @param busy whether a switchover or a membership change is under way
   */
  public void tick(boolean busy, long nowNanos) {
    int target = busy ? JointConfig.NO_NODE : target(nowNanos);
    if (target == JointConfig.NO_NODE) {
      dueSinceNanos = Long.MAX_VALUE;
      return;
    }
    dueSinceNanos = Math.min(dueSinceNanos, nowNanos);
    if (nowNanos - dueSinceNanos >= backoff.waitNanos(nowNanos)) {
      dueSinceNanos = Long.MAX_VALUE;
      if (state.disk().isFull()) {
        listener.onMoveFromFullDisk();
      } else {
        listener.onMoveFromSlowDisk();
      }
      backoff.attempt(target, nowNanos);
    }
  }

  /** The follower that should lead instead; {@link JointConfig#NO_NODE} if there is none. */
  private int target(long nowNanos) {
    if (!(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || !roles.isAutomaticFailover()) {
      return JointConfig.NO_NODE;
    }
    if (state.disk().isFull()) {
      return targetWithSpace(leading.leader(), nowNanos);
    }
    return disk.staysSlow() ? fasterTarget(leading.leader(), nowNanos) : JointConfig.NO_NODE;
  }

  private static int targetWithSpace(Leader leader, long nowNanos) {
    Followers followers = leader.followers();
    int target = leader.targets().best(nowNanos);
    boolean helps =
        target != JointConfig.NO_NODE
            && !followers.isDiskFull(target)
            && followers.streaming() > followersNeeded(leader)
            && followers.failuresTolerated(nowNanos) >= 0;
    return helps ? target : JointConfig.NO_NODE;
  }

  /** The faster followers must be able to elect the target, and to confirm its writes. */
  private int fasterTarget(Leader leader, long nowNanos) {
    Followers followers = leader.followers();
    TransferTargets targets = leader.targets();
    IntPredicate isFaster =
        follower ->
            targets.diskSpeed(follower).isClearlyFasterThan(disk.speed())
                && !followers.isDiskFull(follower);
    int others = 1 + followers.available(isFaster.negate(), nowNanos);
    boolean helps =
        targets.count(isFaster, nowNanos) > followersNeeded(leader)
            && followers.failuresTolerated(nowNanos) >= others;
    return helps
        ? targets.best(isFaster.and(follower -> targets.isClose(follower, nowNanos)), nowNanos)
        : JointConfig.NO_NODE;
  }

  /** Even if default writes need this node, smaller quorums would succeed if it were dead. */
  private static int followersNeeded(Leader leader) {
    return leader.minimum().enforced();
  }
}
