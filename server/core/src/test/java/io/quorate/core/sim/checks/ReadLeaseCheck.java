package io.quorate.core.sim.checks;

import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;

/**
 * Checks both sides of the read lease: a leader relies only on what it requested, and a follower
 * keeps its promise.
 */
public final class ReadLeaseCheck {
  /** The margin that a follower adds to a read lease, less the drift of its clock. */
  private static final double MARGIN = 1.05 / (1 + Plan.MAX_DRIFT);

  private final SimWorld world;

  ReadLeaseCheck(SimWorld world) {
    this.world = world;
  }

  /** Records a heartbeat that arrives at this node. */
  public void onHeartbeat(SimNode receiver, LeaderHeartbeat heartbeat) {
    Ledger ledger = world.oracle.ledger(heartbeat.leadership());
    if (ledger != null) {
      long leaseNanos = Math.min(heartbeat.requestedReadLeaseNanos(), world.plan.readLeaseNanos());
      long untilNanos = world.timeline.nowNanos() + (long) (leaseNanos * MARGIN);
      ledger.boundUntilNanos[receiver.index] =
          Math.max(ledger.boundUntilNanos[receiver.index], untilNanos);
    }
  }

  /**
   * While the node may serve confirmed reads, the voters that are not bound to it must be too few
   * to elect a leader.
   */
  public void check(SimNode node) {
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger == null
        || !world.plan.durable()
        || !node.isServing()
        || node.leader().contact().readableUntilNanos() <= node.nowNanos()) {
      return;
    }
    int free = 0;
    for (SimNode other : world.nodes) {
      boolean isFollower =
          other != node && other.isIn(ledger.members, ledger.members.config().incoming());
      free +=
          isFollower && ledger.boundUntilNanos[other.index] <= world.timeline.nowNanos() ? 1 : 0;
    }
    int voters = ledger.members.config().size();
    if (free > voters / 2 && free >= voters - world.oracle.minimum.usableMinimum(ledger)) {
      throw new InvariantViolation(
          Invariant.READ_LEASE,
          node + " serves reads, and " + free + " of " + voters + " voters are free");
    }
  }

  /** Checks the reply to a vote request for which the node has not voted before. */
  public static void onVoteReply(VoteRequest request, Reply reply) {
    if (reply.verdict() == Reply.Verdict.ACCEPTED
        && reply.readLeaseLeftNanos() > 0
        && !request.force()) {
      throw new InvariantViolation(Invariant.READ_LEASE, "voted during a read lease: " + reply);
    }
  }
}
