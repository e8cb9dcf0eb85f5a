package io.quorate.core.membership;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.health.HandoverPause;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.leader.Leader;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.TransferTargets;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * Begins the switchovers that a leader decides on by itself. The gravest {@link HandoverReason}
 * whose {@link HandoverPause} is over wins, and {@link TransferTargets#best} ranks its targets.
 *
 * <p>A target has neither the leader's fault nor a graver one. So nodes do not pass the leadership
 * around, whichever faults they have. Owned by {@code Node}.
 */
public final class Handover {

  private static final List<HandoverReason> GRAVEST_FIRST = List.of(HandoverReason.values());

  private static final int SWITCHOVER_TIMEOUTS = 2;

  private final RoleManager roles;
  private final NodeState state;
  private final DiskMonitor disk;
  private final ClusterChangeSlot slot;
  private final Switchover switchover;
  private final NodeListener listener;
  private final long linkTimeoutNanos;

  /** Invariant: has every reason. */
  private final Map<HandoverReason, HandoverPause> pauses = new EnumMap<>(HandoverReason.class);

  /** The leadership by whose follower indexes the pauses count. */
  private Leadership observed = Leadership.NONE;

  private String preferredZone = "";

  public Handover(
      RoleManager roles,
      NodeState state,
      DiskMonitor disk,
      ClusterChangeSlot slot,
      Switchover switchover,
      NodeListener listener,
      long linkTimeoutNanos) {
    this.roles = roles;
    this.state = state;
    this.disk = disk;
    this.slot = slot;
    this.switchover = switchover;
    this.listener = listener;
    this.linkTimeoutNanos = linkTimeoutNanos;
    for (HandoverReason reason : GRAVEST_FIRST) {
      pauses.put(reason, new HandoverPause(reason, linkTimeoutNanos));
    }
  }

  /**
   * Runs the timers.
   *
   * @param changing whether a change of the membership or the quorums is unfinished
   */
  public void tick(boolean changing, long nowNanos) {
    if (!preferredZone.equals(state.zoneSettings().leaderZone())) {
      preferredZone = state.zoneSettings().leaderZone();
      pauseOf(HandoverReason.ZONE).forgetAttempts();
      pauseOf(HandoverReason.ZONE).restart();
    }
    if (!(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || slot.isTaken()) {
      observed = Leadership.NONE;
      return;
    }
    Leader leader = leading.leader();
    if (!observed.equals(leader.leadership())) {
      observed = leader.leadership();
      pauses.values().forEach(HandoverPause::restart);
    }
    for (HandoverReason reason : GRAVEST_FIRST) {
      long suitable =
          isInScope(reason, changing) && holds(reason, leader)
              ? suitableTargets(reason, leader, nowNanos)
              : 0;
      long due = pauseOf(reason).update(suitable, nowNanos);
      if (due != 0) {
        int target = leader.targets().best(follower -> (due & (1L << follower)) != 0, nowNanos);
        begin(reason, target, nowNanos);
        return;
      }
    }
  }

  private HandoverPause pauseOf(HandoverReason reason) {
    return Objects.requireNonNull(pauses.get(reason));
  }

  private boolean isInScope(HandoverReason reason, boolean changing) {
    return switch (reason.scope()) {
      case ALWAYS -> true;
      case AUTOMATIC_FAILOVER -> roles.isAutomaticFailover();
      case NO_CHANGE_IN_PROGRESS -> !changing;
    };
  }

  private boolean holds(HandoverReason reason, Leader leader) {
    return switch (reason) {
      case DIVERGED -> state.isDiverged();
      case DISK_FULL -> state.disk().isFull();
      case DISK_SLOW -> disk.staysSlow();
      case ZONE -> !preferredZone.isEmpty() && !leader.zones().own().equals(preferredZone);
    };
  }

  /** The followers that could take over for this reason now: bit f is follower f. */
  private long suitableTargets(HandoverReason reason, Leader leader, long nowNanos) {
    if (!wouldHelp(reason, leader, nowNanos)) {
      return 0;
    }
    TransferTargets targets = leader.targets();
    IntPredicate close = follower -> targets.isClose(follower, nowNanos);
    IntPredicate hasSpace = follower -> !leader.followers().isDiskFull(follower);
    IntPredicate suitable =
        switch (reason) {
          case DIVERGED, DISK_FULL -> follower -> true;
          case DISK_SLOW -> close.and(follower -> isFaster(follower, leader));
          case ZONE ->
              close
                  .and(follower -> !targets.diskSpeed(follower).isSlow())
                  .and(follower -> leader.zones().of(follower).equals(preferredZone));
        };
    return targets.candidates(hasSpace.and(suitable), nowNanos);
  }

  /** Whether the other nodes could elect a target, and then do better than they do now. */
  private boolean wouldHelp(HandoverReason reason, Leader leader, long nowNanos) {
    Followers followers = leader.followers();
    TransferTargets targets = leader.targets();
    int spare = followers.spareVoters(nowNanos);
    IntPredicate faster = follower -> isFaster(follower, leader);
    return switch (reason) {
      case DIVERGED, ZONE -> spare >= 0;
      case DISK_FULL ->
          spare >= 0 && targets.count(follower -> true, nowNanos) > followersNeeded(leader);
      case DISK_SLOW ->
          spare > followers.ableToVote(faster.negate(), nowNanos)
              && targets.count(faster, nowNanos) > followersNeeded(leader);
    };
  }

  private boolean isFaster(int follower, Leader leader) {
    return leader.targets().diskSpeed(follower).isClearlyFasterThan(disk.speed())
        && !leader.followers().isDiskFull(follower);
  }

  /** Even if default writes need this node, smaller quorums would succeed if it were dead. */
  private static int followersNeeded(Leader leader) {
    return leader.minimum().enforced();
  }

  private void begin(HandoverReason reason, int target, long nowNanos) {
    Invariants.check(target != JointConfig.NO_NODE, "every suitable follower can be ranked");
    HandoverPause pause = pauseOf(reason);
    pause.onAttempt(target, nowNanos);
    listener.onHandover(reason, preferredZone);
    switchover.begin(
        target,
        nowNanos + SWITCHOVER_TIMEOUTS * linkTimeoutNanos,
        outcome -> {
          // If this node is elected again, clients wait for the next hand-over.
          if (reason == HandoverReason.DIVERGED
              && outcome.kind() == ClusterChangeOutcome.Kind.DONE) {
            pause.forgetAttempts();
          }
        },
        nowNanos);
  }

  /**
   * Makes one attempt for a node that is about to stop, if failover is automatic.
   *
   * @param done called once another node leads, or none can now
   */
  public void beforeStop(Runnable done, long nowNanos) {
    int target =
        roles.current() instanceof LeaderRole leading && roles.isAutomaticFailover()
            ? leading.leader().targets().best(nowNanos)
            : JointConfig.NO_NODE;
    if (target == JointConfig.NO_NODE) {
      done.run();
    } else {
      switchover.begin(target, nowNanos + linkTimeoutNanos, outcome -> done.run(), nowNanos);
    }
  }
}
