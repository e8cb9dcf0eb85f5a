package io.quorate.core.membership;

import io.quorate.core.data.JointConfig;
import io.quorate.core.leader.Leader;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;

/**
 * Switches over from a leader whose disk is full to a follower with space. Without such a follower,
 * or with too few others to confirm its writes, the leader stays and serves reads. So full nodes do
 * not pass the leadership around. Owned by {@code Node}.
 */
public final class FullDiskHandover {

  private static final int MAX_DOUBLINGS = 4;

  private static final int FORGET_TIMEOUTS = 4 << MAX_DOUBLINGS;

  private final RoleManager roles;
  private final NodeState state;
  private final SwitchoverBackoff backoff;
  private final NodeListener listener;

  /** Since when a handover has been called for without interruption. */
  private long dueSinceNanos = Long.MAX_VALUE;

  public FullDiskHandover(
      RoleManager roles,
      NodeState state,
      Switchover switchover,
      NodeListener listener,
      LeaderLimits limits) {
    this.roles = roles;
    this.state = state;

    this.listener = listener;
    this.backoff =
        new SwitchoverBackoff(
            switchover, limits.linkTimeoutNanos(), 1, MAX_DOUBLINGS, FORGET_TIMEOUTS);
  }

  /**
   * Runs the timer. The first attempt waits for a link timeout, by which a follower whose disk
   * fills at the same rate has said so.
   *
   * @param busy whether a switchover or a membership change holds the writes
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
      listener.onMoveFromFullDisk();
      backoff.attempt(target, nowNanos);
    }
  }

  /** The follower that should lead instead; {@link JointConfig#NO_NODE} if there is none. */
  private int target(long nowNanos) {
    if (!(roles.current() instanceof LeaderRole leading)
        || !state.disk().isFull()
        || !leading.isServing()
        || !roles.isAutomaticFailover()) {
      return JointConfig.NO_NODE;
    }
    Leader leader = leading.leader();
    Followers followers = leader.followers();
    int target = followers.transferTarget(nowNanos);
    int needed = Math.max(leader.minimum().defaultQuorum(), leader.minimum().enforced());
    boolean helps =
        target != JointConfig.NO_NODE
            && !followers.isDiskFull(target)
            && followers.streaming() > needed
            && followers.failuresTolerated(nowNanos) >= 0;
    return helps ? target : JointConfig.NO_NODE;
  }
}
