package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.Reply;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands the leadership to a follower. New writes wait until the follower has acknowledged all
 * earlier ones, is invited to take over, and leads. Then they are redirected to it. Owned by {@link
 * Node}.
 */
final class Switchover {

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
      Consumer<HandoverOutcome> answer) {}

  private final Roles roles;
  private final NodeState state;
  private final WriteGate gate;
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

  Switchover(Roles roles, NodeState state, WriteGate gate, Outbox outbox, LeaderLimits limits) {
    this.roles = roles;
    this.state = state;
    this.gate = gate;
    this.outbox = outbox;
    this.limits = limits;
  }

  void begin(int to, long deadlineNanos, Consumer<HandoverOutcome> answer, long nowNanos) {
    Leader leading = roles.serving();
    if (handover != null) {
      answer.accept(HandoverOutcome.refused("a switchover is under way"));
    } else if (leading == null) {
      answer.accept(HandoverOutcome.refused(roles.obstacle().orElse("")));
    } else if (!leading.isConnected(to, nowNanos)) {
      answer.accept(HandoverOutcome.refused("the follower is out of reach"));
    } else if (leading.followers(nowNanos).get(to).learns()) {
      answer.accept(HandoverOutcome.refused("the follower still learns"));
    } else if (leading.spareNodes(nowNanos) < 0) {
      answer.accept(
          HandoverOutcome.refused(
              "too few nodes can be reached to elect a leader: "
                  + -leading.spareNodes(nowNanos)
                  + " more are needed"));
    } else {
      handover =
          new Handover(
              to, urlOf(to), state.epochState().leadership(), nowNanos, deadlineNanos, answer);
      invited = false;
      stands = false;
      retreats = 0;
      awaySinceNanos = null;
      gate.close();
      tick(nowNanos);
    }
  }

  private @Nullable String urlOf(int follower) {
    Membership members = state.membership();
    return members == null ? null : members.urls().get(members.nodeOf(follower));
  }

  void tick(long nowNanos) {
    Handover present = handover;
    if (present == null) {
      return;
    }
    Leader leading = roles.leader();
    if (leading == null) {
      roles.comeBack(
          nowNanos >= present.deadlineNanos(),
          nowNanos); // writes wait until it leads again, or another node does
    } else if (leading.leadership().epoch() > present.from().epoch()) {
      end(present, HandoverOutcome.refused("the follower was not elected"));
      return;
    } else if (isAway(leading, present.to(), nowNanos)) {
      end(
          present,
          invited
              ? HandoverOutcome.unknown("the follower is out of reach, and may yet take over")
              : HandoverOutcome.refused("the follower is out of reach"));
      return;
    }
    if (leading != null
        && !invited
        && leading.isQuiet()
        && leading.isCaughtUp(present.to(), nowNanos)) {
      invited = true;
      outbox.invite(present.to(), present.from());
    }
    if (nowNanos >= present.deadlineNanos()) {
      HandoverOutcome outcome =
          invited
              ? HandoverOutcome.unknown("the follower has not taken over in time, and may yet")
              : HandoverOutcome.refused("the follower could not catch up in time");
      end(present, outcome);
    }
  }

  /** Whether it has been out of reach for some time: a single request may fail. */
  private boolean isAway(Leader leading, int follower, long nowNanos) {
    Long since = awaySinceNanos;
    if (leading.isConnected(follower, nowNanos)) {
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
  void stop() {
    Handover present = handover;
    if (present != null) {
      end(present, HandoverOutcome.unknown("this node is stopping"));
    }
  }

  /** Whether the leadership is being handed over. */
  boolean isUnderWay() {
    return handover != null;
  }

  /** The follower answered the invitation. If it refused, this node goes on. */
  void onInviteReply(Reply reply) {
    stands = reply.standing();
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      goOn("the follower did not take over");
    }
  }

  /**
   * A follower answered a heartbeat. If the one that was to lead no longer asks for it, this node
   * goes on. The first such reply may be older than its answer to the invitation.
   */
  void onHeartbeatReply(int follower, Reply reply) {
    Handover present = handover;
    if (present == null || follower != present.to() || !stands || reply.standing()) {
      return;
    }
    retreats++;
    if (retreats > 1) {
      goOn("the follower asked to lead, and was not elected");
    }
  }

  private void goOn(String why) {
    Handover present = handover;
    if (present != null && roles.leader() != null) {
      end(present, HandoverOutcome.refused(why));
    }
  }

  /** This node follows the leadership, and knows where its leader is. */
  void onFollowing(Leadership leadership, LeaderAddress leader, long nowNanos) {
    Handover present = handover;
    if (present == null || leadership.epoch() <= present.from().epoch()) {
      return;
    }
    String url = present.toUrl();
    boolean isOther = url != null && leader.isElsewhere(url);
    end(
        present,
        isOther
            ? HandoverOutcome.refused("another node was elected: " + leader.forClients())
            : HandoverOutcome.done(leadership.epoch(), nowNanos - present.startedNanos()));
  }

  private void end(Handover ended, HandoverOutcome outcome) {
    handover = null;
    gate.open();
    ended.answer().accept(outcome);
  }
}
