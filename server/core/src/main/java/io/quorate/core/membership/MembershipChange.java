package io.quorate.core.membership;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.ClusterChangeSlot.Kind;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes and replaces nodes, one at a time. Each step is an epoch of its own: the leader
 * steps down and is re-elected under the joint configuration. A removal takes one step. An addition
 * takes two: the node joins as a learner, and whichever node leads promotes it to a voter once it
 * has caught up (Ongaro's dissertation, section 4.2.1). Owned by {@code Node}.
 *
 * <pre>
 * IDLE -- a request, or the --&gt; CHECKING -- enough voters --&gt; DRAINING -- no write --&gt; ELECTING
 *  ^      learner caught up        |        have responded       |         waits          |
 *  +---- too few responded --------+                             |                        |
 *  +---- draining timed out: retry later ------------------------+                        |
 *  +---- this node leads again, with the new or the old members; or another node leads ---+
 * </pre>
 */
public final class MembershipChange {

  private enum Stage {
    IDLE,
    /** Heartbeats show whether this node would be re-elected. Writes continue. */
    CHECKING,
    /** New writes are held while the streaming followers confirm the pending ones. */
    DRAINING,
    /** The next epoch is being elected, and writes are still held. */
    ELECTING
  }

  /**
   * One step.
   *
   * @param change derives the next epoch's membership from the current one, whose settings may
   *     change until then
   * @param members the result when the step began
   * @param mustCatchUp the follower, if any, that must catch up first
   */
  private record Step(UnaryOperator<Membership> change, Membership members, int mustCatchUp) {
    static Step of(Membership current, UnaryOperator<Membership> change, int mustCatchUp) {
      return new Step(change, change.apply(current), mustCatchUp);
    }
  }

  private record PendingRequest(
      MembershipChangeRequest request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback) {}

  private final RoleManager roles;
  private final NodeState state;
  private final ClusterChangeSlot slot;
  private final Switchover switchover;
  private final LeaderLimits limits;
  private final MembershipRules rules;

  /** Invariant: the slot has a membership change exactly while draining or electing. */
  private Stage stage = Stage.IDLE;

  /** Invariant: null if and only if the stage is {@link Stage#IDLE}. */
  private @Nullable Step step;

  /** The operator's pending request; null if there is none. */
  private @Nullable PendingRequest pending;

  /** Since when the voters are checked or, after that, writes are held. */
  private long sinceNanos;

  /** How long writes have been held in total for the pending request. */
  private long pausedNanos;

  /** No step begins before this time. */
  private long notBeforeNanos;

  public MembershipChange(
      NodeState state,
      RoleManager roles,
      ClusterChangeSlot slot,
      Switchover switchover,
      MembershipRules rules,
      LeaderLimits limits) {
    this.roles = roles;
    this.switchover = switchover;
    this.state = state;
    this.slot = slot;
    this.rules = rules;
    this.limits = limits;
  }

  /** Whether a request or a step is unfinished. */
  public boolean isInProgress() {
    Membership members = state.membership();
    return stage != Stage.IDLE
        || pending != null
        || (members != null && members.config().isChanging());
  }

  /** Why the request would be refused now; null if it would be accepted. */
  public @Nullable String rejection(MembershipChangeRequest request, long nowNanos) {
    Membership members = state.membership();
    if (!(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || members == null) {
      return roles.servingState().describe();
    }
    if (slot.isTaken()) {
      return slot.rejection();
    }
    return pending != null || stage != Stage.IDLE
        ? MembershipRules.UNDER_WAY
        : rules.rejection(request, members, leading.leader(), nowNanos);
  }

  /** Why a node of this zone cannot replace that member, worded to follow its name; else null. */
  public @Nullable String replacementRejection(String replacedUrl, @Nullable String zone) {
    Membership members = state.membership();
    if (members == null || !(roles.current() instanceof LeaderRole leading)) {
      return null;
    }
    int node = members.find(replacedUrl);
    String reason =
        node == JointConfig.NO_NODE || node == members.self()
            ? null
            : leading
                .leader()
                .zones()
                .removalRejection(members.followerOf(node), zone == null ? "" : zone);
    return reason == null ? null : "is in the wrong zone: " + reason;
  }

  public void begin(
      MembershipChangeRequest request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    String rejection = rejection(request, nowNanos);
    Membership members = state.membership();
    if (members == null || rejection != null) {
      callback.accept(ClusterChangeOutcome.refused(String.valueOf(rejection)));
      return;
    }
    pending = new PendingRequest(request, deadlineNanos, callback);
    pausedNanos = 0;
    beginStep(Step.of(members, request::firstStep, JointConfig.NO_NODE), nowNanos);
  }

  private void beginStep(Step next, long nowNanos) {
    Invariants.check(stage == Stage.IDLE, "one step of a membership change runs at a time");
    stage = Stage.CHECKING;
    step = next;
    sinceNanos = nowNanos;
    if (roles.current() instanceof LeaderRole leading) {
      leading.leader().followers().requestHeartbeats(nowNanos);
    }
  }

  /**
   * Holds writes once the voters have shown that this node can win, so that it never gives up its
   * epoch in vain.
   */
  private void checkVoters(Step next, long nowNanos) {
    Membership members = state.membership();
    if (!(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || members == null) {
      endStep(nowNanos);
      complete(ClusterChangeOutcome.unknown("this node no longer leads"));
      return;
    }
    String shortfall =
        slot.isTaken() ? slot.rejection() : shortfall(members, next, leading.leader(), nowNanos);
    if (shortfall == null) {
      stage = Stage.DRAINING;
      sinceNanos = nowNanos;
      slot.occupy(Kind.MEMBERSHIP_CHANGE);
    } else if (nowNanos - sinceNanos > limits.linkTimeoutNanos()) {
      endStep(nowNanos);
      if (next.mustCatchUp() == JointConfig.NO_NODE) {
        complete(ClusterChangeOutcome.refused(shortfall));
      }
    }
  }

  private @Nullable String shortfall(Membership members, Step next, Leader serving, long nowNanos) {
    String votes = rules.checkResponses(members, next.members(), serving, sinceNanos);
    IntPredicate close = follower -> serving.targets().isClose(follower, nowNanos);
    return votes != null
        ? votes
        : MembershipRules.checkZoneCopies(members, next.members(), serving, close, nowNanos);
  }

  private void endStep(long nowNanos) {
    Invariants.check(stage != Stage.IDLE, "only a step that has begun ends");
    if (stage != Stage.CHECKING) {
      pausedNanos += nowNanos - sinceNanos;
      slot.release(Kind.MEMBERSHIP_CHANGE);
    }
    stage = Stage.IDLE;
    step = null;
    notBeforeNanos = nowNanos + limits.linkTimeoutNanos();
  }

  /** Advances the state machine. Runs after each step of the node. */
  public void advance(long nowNanos) {
    Invariants.check((step == null) == (stage == Stage.IDLE), "every stage but IDLE has a step");
    Invariants.check(
        (slot.pending() == Kind.MEMBERSHIP_CHANGE)
            == (stage == Stage.DRAINING || stage == Stage.ELECTING),
        "a membership change holds writes while it drains or elects, and only then");
    if (step != null && stage == Stage.CHECKING) {
      checkVoters(step, nowNanos);
    }
    Step current = step;
    if (current == null || stage == Stage.CHECKING) {
      return;
    }
    boolean serving = roles.current().isServing();
    if (stage == Stage.ELECTING && serving) {
      endStep(nowNanos);
      evaluateStep(current, nowNanos);
    } else if (!serving && (stage == Stage.DRAINING || roles.isRemoved())) {
      endStep(nowNanos);
      complete(ClusterChangeOutcome.unknown("this node no longer leads"));
    } else if (stage == Stage.DRAINING
        && roles.current() instanceof LeaderRole leading
        && isReady(current, leading.leader(), nowNanos)) {
      stage = Stage.ELECTING;
      roles.reconfigure(
          current.change().apply(Objects.requireNonNull(state.membership())), nowNanos);
    }
  }

  private boolean isReady(Step next, Leader serving, long nowNanos) {
    Membership members = Objects.requireNonNull(state.membership());
    IntPredicate caughtUp = follower -> serving.followers().isCaughtUp(follower, nowNanos);
    // Pending writes get a link timeout to be confirmed, whichever followers they wait for.
    boolean drained =
        serving.writes().isDrained() || nowNanos - sinceNanos > limits.linkTimeoutNanos();
    return drained
        && (next.mustCatchUp() == JointConfig.NO_NODE || caughtUp.test(next.mustCatchUp()))
        && MembershipRules.checkZoneCopies(members, next.members(), serving, caughtUp, nowNanos)
            == null;
  }

  /**
   * Completes the request, if possible, now that this node leads with the new or the old members.
   */
  private void evaluateStep(Step finished, long nowNanos) {
    PendingRequest waiting = pending;
    Membership members = state.membership();
    if (waiting == null || members == null) {
      return;
    }
    if (waiting.request().isDone(members)) {
      complete(ClusterChangeOutcome.done(state.epochState().leadership().epoch(), pausedNanos));
    } else if (finished.mustCatchUp() == JointConfig.NO_NODE
        && !members.hasSameNodes(finished.members())) {
      complete(ClusterChangeOutcome.refused(roles.reconfigurationFailure()));
    }
    notBeforeNanos = nowNanos;
  }

  /** Runs the timers. Call it every few milliseconds to tens of milliseconds. */
  public void tick(long nowNanos) {
    advance(nowNanos);
    if (stage == Stage.DRAINING && nowNanos - sinceNanos > limits.linkTimeoutNanos()) {
      endStep(nowNanos);
    }
    Membership members = state.membership();
    if (stage == Stage.IDLE
        && !slot.isTaken()
        && roles.current() instanceof LeaderRole leading
        && leading.isServing()
        && members != null
        && nowNanos >= notBeforeNanos) {
      beginNextStep(members, leading.leader(), nowNanos);
    }
    PendingRequest waiting = pending;
    if (waiting != null && nowNanos >= waiting.deadlineNanos()) {
      complete(timedOut(waiting.request(), members));
    }
  }

  /** Begins the next step for the pending request or the learner, if there is one. */
  private void beginNextStep(Membership members, Leader serving, long nowNanos) {
    // Without an election quorum, this node could not be re-elected.
    Step next =
        serving.followers().spareVoters(nowNanos) < 0 ? null : nextStep(members, serving, nowNanos);
    if (next != null && !next.members().isVoter()) {
      // The node to be removed has become the leader meanwhile, and must transfer leadership first.
      int transferTarget = serving.targets().best(nowNanos);
      notBeforeNanos = nowNanos + limits.linkTimeoutNanos();
      if (transferTarget != JointConfig.NO_NODE) {
        switchover.begin(transferTarget, notBeforeNanos, outcome -> {}, nowNanos);
      }
    } else if (next != null) {
      beginStep(next, nowNanos);
    }
  }

  /** The next step for the pending request or the learner; null if there is none. */
  private @Nullable Step nextStep(Membership members, Leader serving, long nowNanos) {
    int learner = members.config().learner();
    PendingRequest waiting = pending;
    // While there is a learner, the only accepted removal is that of the learner.
    if (learner != JointConfig.NO_NODE && (waiting == null || waiting.request().add() != null)) {
      int follower = members.followerOf(learner);
      return serving.targets().isClose(follower, nowNanos)
          ? Step.of(members, Membership::withLearnerPromoted, follower)
          : null;
    }
    return waiting == null || waiting.request().isDone(members)
        ? null
        : Step.of(members, waiting.request()::firstStep, JointConfig.NO_NODE);
  }

  private static ClusterChangeOutcome timedOut(
      MembershipChangeRequest request, @Nullable Membership members) {
    boolean hasLearner =
        request.add() != null
            && members != null
            && members.config().learner() != JointConfig.NO_NODE;
    return ClusterChangeOutcome.unknown(
        hasLearner
            ? request.add() + " has not caught up yet, and becomes a voter once it has"
            : "the next epoch has not begun in time, but the change may still complete");
  }

  /** This node follows another leader, which continues any unfinished change. */
  public void onFollowing(long nowNanos) {
    if (stage != Stage.IDLE) {
      endStep(nowNanos);
    }
    complete(ClusterChangeOutcome.unknown("another node leads now"));
  }

  /** This node stops. */
  public void stop() {
    complete(ClusterChangeOutcome.unknown("this node is stopping"));
  }

  private void complete(ClusterChangeOutcome outcome) {
    PendingRequest completed = pending;
    pending = null;
    if (completed != null) {
      completed.callback().accept(outcome);
    }
  }
}
