package io.quorate.core.membership;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Reply;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.TransferTargets;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.ClusterChangeSlot.Kind;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.core.view.LeaderAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the leadership to a follower (Ongaro's dissertation, section 3.10). Writes go on until
 * the target is close, and has no slower disk than the leader. The leader then holds new writes,
 * waits until the target has acknowledged all earlier ones, and invites it to start an election.
 * Once the target leads, the held writes are redirected to it. If the target falls behind before it
 * is invited, writes go on again.
 *
 * <p>If all followers lag, the leader's own links may be the cause, and no target would ever get
 * close. The leader then holds writes for the whole catch-up. Owned by {@code Node}.
 */
public final class Switchover {

  /**
   * A transfer in progress.
   *
   * @param to follower index of the target
   * @param toUrl the target's peer URL; null if no membership is known
   * @param from the leadership that ends
   */
  private record Transfer(
      int to,
      @Nullable String toUrl,
      Leadership from,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback) {}

  private static final String DIVERGED =
      "the follower's data differs from that of the majority: rebuild it";

  private final RoleManager roles;
  private final NodeState state;
  private final DiskMonitor disk;
  private final ClusterChangeSlot slot;
  private final Outbox outbox;
  private final LeaderLimits limits;

  /** Invariant: null unless the slot has a switchover. */
  private @Nullable Transfer transfer;

  /** Since when writes are held, if they are. */
  private long heldSinceNanos;

  /** Writes are not held before this time. */
  private long notBeforeNanos;

  /** Whether no follower has been close at some time during the transfer. */
  private boolean allLagged;

  /**
   * Whether the target has caught up and was invited. Invariant: writes are held from then until
   * the transfer ends.
   */
  private boolean invited;

  /** Whether the target has replied that it is a candidate. */
  private boolean targetIsCandidate;

  /** How many of the target's replies since then report that it is no longer a candidate. */
  private int nonCandidateReplies;

  /** Since when the target is unreachable; null while it is connected. */
  private @Nullable Long unreachableSinceNanos;

  public Switchover(
      RoleManager roles,
      NodeState state,
      DiskMonitor disk,
      ClusterChangeSlot slot,
      Outbox outbox,
      LeaderLimits limits) {
    this.roles = roles;
    this.state = state;
    this.disk = disk;
    this.slot = slot;
    this.outbox = outbox;
    this.limits = limits;
  }

  public void begin(
      int to, long deadlineNanos, Consumer<ClusterChangeOutcome> callback, long nowNanos) {
    String rejection = rejection(to, nowNanos);
    if (rejection != null) {
      callback.accept(ClusterChangeOutcome.refused(rejection));
    } else {
      Invariants.check(transfer == null, "one switchover runs at a time");
      transfer =
          new Transfer(to, urlOf(to), state.epochState().leadership(), deadlineNanos, callback);
      allLagged = false;
      invited = false;
      targetIsCandidate = false;
      nonCandidateReplies = 0;
      unreachableSinceNanos = null;
      notBeforeNanos = nowNanos;
      slot.occupy(Kind.SWITCHOVER_CATCH_UP);
      tick(nowNanos);
    }
  }

  private @Nullable String rejection(int to, long nowNanos) {
    if (slot.isTaken()) {
      return slot.rejection();
    }
    if (!(roles.current() instanceof LeaderRole leading) || !leading.isServing()) {
      return roles.servingState().describe();
    }
    Followers followers = leading.leader().followers();
    if (to < 0 || to >= followers.views(nowNanos).size()) {
      return "the follower is not a member of this cluster";
    }
    if (!followers.isConnected(to, nowNanos)) {
      return "the follower is out of reach";
    }
    if (followers.views(nowNanos).get(to).learner()) {
      return "the follower is still a learner";
    }
    if (leading.leader().targets().isDiverged(to)) {
      return DIVERGED;
    }
    int spare = followers.spareVoters(nowNanos);
    return spare < 0
        ? "too few nodes can be reached to elect a leader: " + -spare + " more are needed"
        : null;
  }

  private @Nullable String urlOf(int follower) {
    Membership members = state.membership();
    return members == null ? null : members.urls().get(members.nodeOf(follower));
  }

  public void tick(long nowNanos) {
    Transfer current = transfer;
    if (current == null) {
      return;
    }
    Invariants.check(slot.isTaken(), "a switchover has the slot");
    // The target would have to pull a later write, or would lose it.
    Invariants.check(!invited || slot.isOccupied(), "writes are held once the target is invited");
    if (!(roles.current() instanceof LeaderRole role)) {
      if (!slot.isOccupied()) {
        complete(current, ClusterChangeOutcome.refused("this node no longer leads"));
        return;
      }
      // Writes are held until this node or another one leads.
      roles.reclaimLeadership(nowNanos >= current.deadlineNanos(), nowNanos);
    } else if (role.leader().leadership().epoch() > current.from().epoch()) {
      complete(current, ClusterChangeOutcome.refused("the follower was not elected"));
      return;
    } else if (isUnreachable(role.leader(), current.to(), nowNanos)) {
      complete(
          current,
          invited
              ? ClusterChangeOutcome.unknown("the follower is out of reach, and may yet take over")
              : ClusterChangeOutcome.refused("the follower is out of reach"));
      return;
    } else if (!invited && role.leader().targets().isDiverged(current.to())) {
      complete(current, ClusterChangeOutcome.refused(DIVERGED));
      return;
    } else if (!invited) {
      prepare(role.leader(), current, nowNanos);
    }
    if (nowNanos >= current.deadlineNanos()) {
      ClusterChangeOutcome outcome =
          invited
              ? ClusterChangeOutcome.unknown("the follower has not taken over in time, and may yet")
              : ClusterChangeOutcome.refused(describeDelay(current));
      complete(current, outcome);
    }
  }

  /** Holds writes while the target is about to catch up, and invites it once it has. */
  private void prepare(Leader leader, Transfer current, long nowNanos) {
    allLagged |= allLag(leader, nowNanos);
    boolean ready =
        (allLagged || leader.targets().isClose(current.to(), nowNanos))
            && !hasWorseDisk(leader, current.to());
    if (ready && !slot.isOccupied() && nowNanos >= notBeforeNanos) {
      heldSinceNanos = nowNanos;
      slot.replace(Kind.SWITCHOVER_CATCH_UP, Kind.SWITCHOVER);
    } else if (!ready && slot.isOccupied()) {
      // Without the pause, a target that is just about close would hold writes most of the time.
      notBeforeNanos = nowNanos + limits.linkTimeoutNanos();
      slot.replace(Kind.SWITCHOVER, Kind.SWITCHOVER_CATCH_UP);
    }
    if (slot.isOccupied()
        && isDrained(leader, current, nowNanos)
        && leader.followers().isCaughtUp(current.to(), nowNanos)) {
      invited = true;
      outbox.timeoutNow(current.to(), current.from());
    }
  }

  /** Whether default writes are late anyway, so that holding them costs little. */
  private static boolean allLag(Leader leader, long nowNanos) {
    TransferTargets targets = leader.targets();
    return leader.minimum().defaultQuorum() > 0
        && targets.count(follower -> targets.isClose(follower, nowNanos), nowNanos) == 0;
  }

  /**
   * Writes would wait for the target's disk several times during its election, and ever after. That
   * is better than a full disk or wrong data.
   */
  private boolean hasWorseDisk(Leader leader, int follower) {
    return leader.targets().diskSpeed(follower).isSlow()
        && !disk.speed().isSlow()
        && !state.disk().isFull()
        && !state.isDiverged();
  }

  private String describeDelay(Transfer current) {
    if (roles.current() instanceof LeaderRole leading
        && hasWorseDisk(leading.leader(), current.to())) {
      return "the follower has a slow disk";
    }
    return "the follower could not catch up in time"
        + (allLagged ? " (no follower keeps up, so try a longer timeout)" : "");
  }

  /**
   * Pending writes get a link timeout to be confirmed, whichever followers they wait for, but no
   * more than half of the time that is left.
   */
  private boolean isDrained(Leader leader, Transfer current, long nowNanos) {
    long halfNanos = (current.deadlineNanos() - heldSinceNanos) / 2;
    return leader.writes().isDrained()
        || nowNanos - heldSinceNanos > Math.min(limits.linkTimeoutNanos(), halfNanos);
  }

  /** Whether the target has been unreachable for longer than a single failed request explains. */
  private boolean isUnreachable(Leader leading, int follower, long nowNanos) {
    Long since = unreachableSinceNanos;
    if (leading.followers().isConnected(follower, nowNanos)) {
      unreachableSinceNanos = null;
      return false;
    }
    if (since == null) {
      unreachableSinceNanos = nowNanos;
      return false;
    }
    return nowNanos - since > 2 * limits.heartbeatNanos();
  }

  /** This node stops. */
  public void stop() {
    Transfer current = transfer;
    if (current != null) {
      complete(current, ClusterChangeOutcome.unknown("this node is stopping"));
    }
  }

  /** Handles the target's reply to the invitation. A refusal aborts the transfer. */
  public void onTimeoutNowReply(Reply reply) {
    targetIsCandidate = reply.candidate();
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      abort("the follower did not take over");
    }
  }

  /**
   * Aborts the transfer if the target's heartbeat replies show that it lost its election. The first
   * such reply is ignored, because it may predate the invitation.
   */
  public void onHeartbeatReply(int follower, Reply reply) {
    Transfer current = transfer;
    if (current == null || follower != current.to() || !targetIsCandidate || reply.candidate()) {
      return;
    }
    nonCandidateReplies++;
    if (nonCandidateReplies > 1) {
      abort("the follower started an election, but was not elected");
    }
  }

  private void abort(String why) {
    Transfer current = transfer;
    if (current != null && roles.current().isLeader()) {
      complete(current, ClusterChangeOutcome.refused(why));
    }
  }

  /** Completes the transfer once this node follows a leader of a later epoch. */
  public void onFollowing(Leadership leadership, LeaderAddress leader, long nowNanos) {
    Transfer current = transfer;
    if (current == null || leadership.epoch() <= current.from().epoch()) {
      return;
    }
    long pausedNanos = slot.isOccupied() ? nowNanos - heldSinceNanos : 0;
    String url = current.toUrl();
    boolean isOther = url != null && leader.differsFrom(url);
    complete(
        current,
        isOther
            ? ClusterChangeOutcome.refused("another node was elected: " + leader.clientUrl())
            : ClusterChangeOutcome.done(leadership.epoch(), pausedNanos));
  }

  private void complete(Transfer completed, ClusterChangeOutcome outcome) {
    Invariants.check(completed.equals(transfer), "a switchover completes once");
    transfer = null;
    slot.release(slot.isOccupied() ? Kind.SWITCHOVER : Kind.SWITCHOVER_CATCH_UP);
    completed.callback().accept(outcome);
  }
}
