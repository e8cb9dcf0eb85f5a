package io.quorate.core.membership;

import io.quorate.core.data.JointConfig;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;

/**
 * Switches over from a leader whose data differs from that of a majority. Such a leader returns
 * wrong values, and its snapshots would spread them. Owned by {@code Node}.
 */
public final class DivergenceHandover {

  private static final int MAX_DOUBLINGS = 4;
  private static final int FORGET_TIMEOUTS = 4 << MAX_DOUBLINGS;

  private final RoleManager roles;
  private final NodeState state;
  private final NodeListener listener;
  private final SwitchoverBackoff backoff;
  private long notBeforeNanos = Long.MIN_VALUE;

  public DivergenceHandover(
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
            switchover, limits.linkTimeoutNanos(), 2, MAX_DOUBLINGS, FORGET_TIMEOUTS);
  }

  /**
   * Runs the timer. The first attempt does not wait.
   *
   * @param busy whether a switchover or a membership change is under way
   */
  public void tick(boolean busy, long nowNanos) {
    if (!state.isDiverged()
        || busy
        || nowNanos < notBeforeNanos
        || !(roles.current() instanceof RoleState.LeaderRole leading)
        || !leading.isServing()) {
      return;
    }
    Followers followers = leading.leader().followers();
    int target =
        leading.leader().targets().best(follower -> !followers.isDiskFull(follower), nowNanos);
    if (target != JointConfig.NO_NODE && followers.failuresTolerated(nowNanos) >= 0) {
      notBeforeNanos = nowNanos + backoff.waitNanos(nowNanos);
      listener.onMoveFromDivergedData();
      backoff.attempt(target, nowNanos);
    }
  }
}
