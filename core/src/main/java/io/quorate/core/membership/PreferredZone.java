package io.quorate.core.membership;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.leader.Leader;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.Arrays;

/**
 * Switches over to a voter in the preferred zone, once that voter has kept up for a while. Each
 * attempt, successful or not, doubles the wait for this node's next one, so a zone that keeps
 * failing interrupts writes ever more rarely. Owned by {@code Node}.
 */
public final class PreferredZone {

  /** For how many link timeouts a voter must keep up before the first attempt. */
  private static final int WAIT_TIMEOUTS = 5;

  private static final int MAX_DOUBLINGS = 6;

  private static final int FORGET_TIMEOUTS = 2 * (WAIT_TIMEOUTS << MAX_DOUBLINGS);

  private final RoleManager roles;
  private final NodeState state;
  private final SwitchoverBackoff backoff;
  private final NodeListener listener;
  private final long linkTimeoutNanos;

  private String zone = "";

  /** The leadership to which the following fields belong. */
  private Leadership observed = Leadership.NONE;

  /** For each follower: since when it has been eligible without interruption. */
  private final long[] eligibleSinceNanos = new long[Followers.MAX];

  public PreferredZone(
      RoleManager roles,
      NodeState state,
      Switchover switchover,
      NodeListener listener,
      LeaderLimits limits) {
    this.roles = roles;
    this.state = state;

    this.listener = listener;
    this.linkTimeoutNanos = limits.linkTimeoutNanos();
    this.backoff =
        new SwitchoverBackoff(
            switchover, linkTimeoutNanos, WAIT_TIMEOUTS, MAX_DOUBLINGS, FORGET_TIMEOUTS);
  }

  /**
   * Runs the timers.
   *
   * @param busy whether a switchover, or a change of the membership or the quorums, is under way
   */
  public void tick(boolean busy, long nowNanos) {
    String preferred = state.zoneSettings().leaderZone();
    if (!preferred.equals(zone)) {
      zone = preferred;
      backoff.reset();
    }
    if (zone.isEmpty()
        || busy
        || !(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || leading.leader().zones().own().equals(zone)) {
      observed = Leadership.NONE;
      return;
    }
    Leader leader = leading.leader();
    if (!observed.equals(leader.leadership())) {
      observed = leader.leadership();
      Arrays.fill(eligibleSinceNanos, nowNanos);
    }
    int target = steadyFollower(leader, nowNanos);
    if (target != JointConfig.NO_NODE && leader.followers().failuresTolerated(nowNanos) >= 0) {
      observed = Leadership.NONE;
      listener.onMoveToZone(zone);
      backoff.attempt(target, nowNanos);
    }
  }

  /** A follower that has been eligible for long enough; {@link JointConfig#NO_NODE} if none has. */
  private int steadyFollower(Leader leader, long nowNanos) {
    long waitNanos = backoff.waitNanos(nowNanos);
    Followers followers = leader.followers();
    int steady = JointConfig.NO_NODE;
    for (int follower = followers.sizeWithLearner() - 1; follower >= 0; follower--) {
      boolean eligible =
          leader.zones().of(follower).equals(zone)
              && leader.targets().isClose(follower, nowNanos)
              && !leader.targets().isDiverged(follower)
              && !followers.isDiskFull(follower)
              && !leader.targets().diskSpeed(follower).isSlow();
      if (!eligible) {
        eligibleSinceNanos[follower] = nowNanos;
      } else if (nowNanos - eligibleSinceNanos[follower] >= waitNanos) {
        steady = follower;
      }
    }
    return steady;
  }
}
