package io.quorate.core.membership;
import io.quorate.core.role.TransitionSlot;
import io.quorate.core.role.RoleManager;

import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.role.TransitionSlot.Transition;
import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes and replaces nodes, one at a time. Each step is a leadership of its own: the leader
 * asks for the next epoch together with other nodes, and goes on as their leader. A node that
 * leaves does so in one step. One that comes learns first, as a follower that does not count, and
 * counts from a second step on, which whoever leads takes once the node has caught up. Owned by
 * {@code Node}.
 *
 * <pre>
 *  IDLE ---- an order, or a learner has caught up ----> CLOSING ---- no write waits ----> BEGINNING
 *   ^                                                     |                                  |
 *   +---- writes wait for too long: again later ----------+                                  |
 *   +---- this node leads again, with those nodes or as before; or another node leads -------+
 * </pre>
 */
 public final class MembershipChange {

  private enum Stage {
    IDLE,
    /** New writes wait until the earlier ones are answered. */
    CLOSING,
    /** The next leadership begins, and writes still wait. */
    BEGINNING
  }

  /** The next leadership's nodes, and which follower has to be level with the leader before. */
  private record Step(Membership members, int levelFollower) {}

  private record Asked(MembershipChangeRequest order, long deadlineNanos, Consumer<TransitionOutcome> answer) {}

  private final RoleManager roles;
  private final NodeState state;
  private final TransitionSlot slot;
  private final Switchover switchover;
  private final LeaderLimits limits;
  private final MembershipRules rules;

  private Stage stage = Stage.IDLE;

  /** Invariant: null if and only if the stage is {@link Stage#IDLE}. */
  private @Nullable Step step;

  /** What an operator waits for; null if none does. */
  private @Nullable Asked asked;

  /** Since when writes wait. */
  private long closedNanos;

  /** For how long writes have waited since the operator asked. */
  private long pausedNanos;

  /** No step begins before. */
  private long againNanos;

   public MembershipChange(
      NodeState state,
      RoleManager roles,
      TransitionSlot slot,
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

  /** Whether writes wait for a next leadership. */
  private boolean isUnderWay() {
    return stage != Stage.IDLE;
  }

  /** Why the order cannot be carried out now, in words; null if it can. */
   public @Nullable String rejection(MembershipChangeRequest order, long nowNanos) {
    Membership members = state.membership();
    if (!(roles.current() instanceof LeaderRole leading)
        || !leading.isServing()
        || members == null) {
      return roles.servingState().describe();
    }
    if (slot.isOccupied()) {
      return slot.rejection();
    }
    return asked != null
        ? MembershipRules.UNDER_WAY
        : rules.rejection(order, members, leading.leader(), nowNanos);
  }

   public void begin(
      MembershipChangeRequest order, long deadlineNanos, Consumer<TransitionOutcome> answer, long nowNanos) {
    String obstacle = rejection(order, nowNanos);
    Membership members = state.membership();
    if (members == null || obstacle != null) {
      answer.accept(TransitionOutcome.refused(String.valueOf(obstacle)));
      return;
    }
    asked = new Asked(order, deadlineNanos, answer);
    pausedNanos = 0;
    close(new Step(order.firstStep(members), JointConfig.NOBODY), nowNanos);
  }

  private void close(Step next, long nowNanos) {
    stage = Stage.CLOSING;
    step = next;
    closedNanos = nowNanos;
    slot.occupy(Transition.MEMBERSHIP_CHANGE);
    advance(nowNanos);
  }

  private void open(long nowNanos) {
    stage = Stage.IDLE;
    step = null;
    pausedNanos += nowNanos - closedNanos;
    againNanos = nowNanos + limits.linkTimeoutNanos();
    slot.release(Transition.MEMBERSHIP_CHANGE);
  }

  /** Goes on as far as it can. Call this after each step of the node. */
   public void advance(long nowNanos) {
    Step present = step;
    if (present == null) {
      return;
    }
    boolean serving = roles.current().isServing();
    if (stage == Stage.BEGINNING && serving) {
      open(nowNanos);
      judge(present, nowNanos);
    } else if (!serving && (stage == Stage.CLOSING || roles.isRemoved())) {
      open(nowNanos);
      end(TransitionOutcome.unknown("this node no longer leads"));
    } else if (stage == Stage.CLOSING
        && roles.current() instanceof LeaderRole leading
        && isReady(present, leading.leader(), nowNanos)) {
      stage = Stage.BEGINNING;
      roles.reconfigure(present.members(), nowNanos);
    }
  }

  private static boolean isReady(Step next, Leader serving, long nowNanos) {
    return serving.isQuiet()
        && (next.levelFollower() == JointConfig.NOBODY
            || serving.followers().isCaughtUp(next.levelFollower(), nowNanos));
  }

  /** This node leads again: either the step was taken, or all is as before. */
  private void judge(Step taken, long nowNanos) {
    Asked waiting = asked;
    Membership members = state.membership();
    if (waiting == null || members == null) {
      return;
    }
    if (waiting.order().isDone(members)) {
      end(TransitionOutcome.done(state.epochState().leadership().epoch(), pausedNanos));
    } else if (taken.levelFollower() == JointConfig.NOBODY && !members.hasNodesOf(taken.members())) {
      end(TransitionOutcome.refused(roles.reconfigurationFailure()));
    }
    againNanos = nowNanos;
  }

  /** Does what is due. Call it every few milliseconds to tens of milliseconds. */
   public void tick(long nowNanos) {
    advance(nowNanos);
    if (stage == Stage.CLOSING && nowNanos - closedNanos > limits.linkTimeoutNanos()) {
      open(nowNanos);
    }
    Membership members = state.membership();
    if (!slot.isOccupied()
        && roles.current() instanceof LeaderRole leading
        && leading.isServing()
        && members != null
        && nowNanos >= againNanos) {
      goOn(members, leading.leader(), nowNanos);
    }
    Asked waiting = asked;
    if (waiting != null && nowNanos >= waiting.deadlineNanos()) {
      end(late(waiting.order(), members));
    }
  }

  /** Begins what an order or a learner still needs, if anything. */
  private void goOn(Membership members, Leader serving, long nowNanos) {
    // This node could not lead on if too few nodes were there to elect it.
    Step due =
        serving.followers().spareNodes(nowNanos) < 0 ? null : due(members, serving, nowNanos);
    if (due != null && !due.members().isVoter()) {
      // The node that is to leave was elected meanwhile: another has to lead for it to go.
      int heir = serving.followers().transferTarget(nowNanos);
      againNanos = nowNanos + limits.linkTimeoutNanos();
      if (heir != JointConfig.NOBODY) {
        switchover.begin(heir, againNanos, outcome -> {}, nowNanos);
      }
    } else if (due != null) {
      close(due, nowNanos);
    }
  }

  /** The step that an order or a learner still needs; null if there is none. */
  private @Nullable Step due(Membership members, Leader serving, long nowNanos) {
    int learner = members.config().learner();
    Asked waiting = asked;
    // With a learner, the only order without a new node is to give the learner up.
    if (learner != JointConfig.NOBODY && (waiting == null || waiting.order().add() != null)) {
      int follower = members.followerOf(learner);
      return serving.followers().isStreaming(follower, nowNanos)
          ? new Step(members.withLearnerCounting(), follower)
          : null;
    }
    return waiting == null || waiting.order().isDone(members)
        ? null
        : new Step(waiting.order().firstStep(members), JointConfig.NOBODY);
  }

  private static TransitionOutcome late(MembershipChangeRequest order, @Nullable Membership members) {
    boolean learns =
        order.add() != null && members != null && members.config().learner() != JointConfig.NOBODY;
    return TransitionOutcome.unknown(
        learns
            ? order.add() + " has not caught up yet, and will count once it has"
            : "the next leadership has not begun in time, and may yet");
  }

  /** This node follows another leader, who goes on with what has begun. */
   public void onFollowing(long nowNanos) {
    if (isUnderWay()) {
      open(nowNanos);
    }
    end(TransitionOutcome.unknown("another node leads now"));
  }

  /** This node stops. */
   public void stop() {
    end(TransitionOutcome.unknown("this node is stopping"));
  }

  private void end(TransitionOutcome outcome) {
    Asked ended = asked;
    asked = null;
    if (ended != null) {
      ended.answer().accept(outcome);
    }
  }
}
