package io.quorate.core.membership;
import io.quorate.core.role.TransitionSlot;
import io.quorate.core.role.RoleManager;
import io.quorate.core.follower.LeaderAddress;

import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.role.TransitionSlot.Transition;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.Reply;
import io.quorate.core.leader.Followers;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands the leadership to a follower. New writes wait until the follower has acknowledged all
 * earlier ones, is invited to take over, and leads. Then they are redirected to it. Owned by {@code
 * Node}.
 */
 public final class Switchover {

  /**
   * A handover that is under way.
   *
   * @param to index of the follower that is to lead
   * @param toUrl where other nodes reach it; null if no cluster is known
   * @param from the leadership that ends
   * @param startedNanos since when writes wait
   */
  private record Handover(
      int to,
      @Nullable String toUrl,
      Leadership from,
      long startedNanos,
      long deadlineNanos,
      Consumer<TransitionOutcome> answer) {}

  private final RoleManager roles;
  private final NodeState state;
  private final TransitionSlot slot;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private @Nullable Handover handover;

  /** Whether the follower had caught up and was invited. */
  private boolean invited;

  /** Whether the follower has said that it asks to lead. */
  private boolean stands;

  /** How many of its replies since then say that it no longer does. */
  private int retreats;

  /** Since when it is out of reach; null while it is not. */
  private @Nullable Long awaySinceNanos;

   public Switchover(
      RoleManager roles, NodeState state, TransitionSlot slot, Outbox outbox, LeaderLimits limits) {
    this.roles = roles;
    this.state = state;
    this.slot = slot;
    this.outbox = outbox;
    this.limits = limits;
  }

   public void begin(int to, long deadlineNanos, Consumer<TransitionOutcome> answer, long nowNanos) {
    String rejection = rejection(to, nowNanos);
    if (rejection != null) {
      answer.accept(TransitionOutcome.refused(rejection));
    } else {
      handover =
          new Handover(
              to, urlOf(to), state.epochState().leadership(), nowNanos, deadlineNanos, answer);
      invited = false;
      stands = false;
      retreats = 0;
      awaySinceNanos = null;
      slot.occupy(Transition.SWITCHOVER);
      tick(nowNanos);
    }
  }

  private @Nullable String rejection(int to, long nowNanos) {
    if (slot.isOccupied()) {
      return slot.rejection();
    }
    if (!(roles.current() instanceof LeaderRole leading) || !leading.isServing()) {
      return roles.servingState().describe();
    }
    Followers followers = leading.leader().followers();
    if (!followers.isConnected(to, nowNanos)) {
      return "the follower is out of reach";
    }
    if (followers.views(nowNanos).get(to).learns()) {
      return "the follower is still a learner";
    }
    int spare = followers.spareNodes(nowNanos);
    return spare < 0
        ? "too few nodes can be reached to elect a leader: " + -spare + " more are needed"
        : null;
  }

  private @Nullable String urlOf(int follower) {
    Membership members = state.membership();
    return members == null ? null : members.urls().get(members.nodeOf(follower));
  }

   public void tick(long nowNanos) {
    Handover present = handover;
    if (present == null) {
      return;
    }
    if (!(roles.current() instanceof LeaderRole role)) {
      // Writes wait until this node leads again, or another node does.
      roles.reclaimLeadership(nowNanos >= present.deadlineNanos(), nowNanos);
    } else if (role.leader().leadership().epoch() > present.from().epoch()) {
      end(present, TransitionOutcome.refused("the follower was not elected"));
      return;
    } else if (isAway(role.leader(), present.to(), nowNanos)) {
      end(
          present,
          invited
              ? TransitionOutcome.unknown("the follower is out of reach, and may yet take over")
              : TransitionOutcome.refused("the follower is out of reach"));
      return;
    } else if (!invited
        && role.leader().isQuiet()
        && role.leader().followers().isCaughtUp(present.to(), nowNanos)) {
      invited = true;
      outbox.invite(present.to(), present.from());
    }
    if (nowNanos >= present.deadlineNanos()) {
      TransitionOutcome outcome =
          invited
              ? TransitionOutcome.unknown("the follower has not taken over in time, and may yet")
              : TransitionOutcome.refused("the follower could not catch up in time");
      end(present, outcome);
    }
  }

  /** Whether it has been out of reach for some time: a single request may fail. */
  private boolean isAway(Leader leading, int follower, long nowNanos) {
    Long since = awaySinceNanos;
    if (leading.followers().isConnected(follower, nowNanos)) {
      awaySinceNanos = null;
      return false;
    }
    if (since == null) {
      awaySinceNanos = nowNanos;
      return false;
    }
    return nowNanos - since > 2 * limits.heartbeatNanos();
  }

  /** This node stops. */
   public void stop() {
    Handover present = handover;
    if (present != null) {
      end(present, TransitionOutcome.unknown("this node is stopping"));
    }
  }

  /** The follower answered the invitation. If it refused, this node goes on. */
   public void onInviteReply(Reply reply) {
    stands = reply.candidate();
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      goOn("the follower did not take over");
    }
  }

  /**
   * A follower answered a heartbeat. If the one that was to lead no longer asks for it, this node
   * goes on. The first such reply may be older than its answer to the invitation.
   */
   public void onHeartbeatReply(int follower, Reply reply) {
    Handover present = handover;
    if (present == null || follower != present.to() || !stands || reply.candidate()) {
      return;
    }
    retreats++;
    if (retreats > 1) {
      goOn("the follower asked to lead, and was not elected");
    }
  }

  private void goOn(String why) {
    Handover present = handover;
    if (present != null && roles.current().isLeader()) {
      end(present, TransitionOutcome.refused(why));
    }
  }

  /** This node follows the leadership, and knows where its leader is. */
   public void onFollowing(Leadership leadership, LeaderAddress leader, long nowNanos) {
    Handover present = handover;
    if (present == null || leadership.epoch() <= present.from().epoch()) {
      return;
    }
    String url = present.toUrl();
    boolean isOther = url != null && leader.isElsewhere(url);
    end(
        present,
        isOther
            ? TransitionOutcome.refused("another node was elected: " + leader.forClients())
            : TransitionOutcome.done(leadership.epoch(), nowNanos - present.startedNanos()));
  }

  private void end(Handover ended, TransitionOutcome outcome) {
    handover = null;
    slot.release(Transition.SWITCHOVER);
    ended.answer().accept(outcome);
  }
}
