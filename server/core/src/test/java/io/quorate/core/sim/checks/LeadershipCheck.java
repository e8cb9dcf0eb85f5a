package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.phases.Outage;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Checks the conditions under which a leadership may begin and serve. */
public final class LeadershipCheck {

  /** Longer than a response to a pre-vote can be in transit and in use. */
  private static final long STEADY_NANOS = 2 * Plan.LINK_TIMEOUT_NANOS;

  private LeadershipCheck() {}

  /** Checks a new leadership against all earlier ones. */
  static void onBegin(SimWorld world, Ledger begun, Collection<Ledger> before) {
    Leadership leadership = begun.leadership;
    if (!before.isEmpty()) {
      world.events.record(SimEvent.NEW_LEADERSHIP);
    }
    if (begun.mayHaveLostWrites()) {
      world.events.record(SimEvent.UNCLEAN_LEADERSHIP);
    }
    for (int key = 0; key < world.plan.keys(); key++) {
      Entry entry = begun.inherited(key);
      if (entry != null && entry.version() > begun.base) {
        throw new InvariantViolation(
            Invariant.VERSIONS_RISE,
            leadership + " begins at " + begun.base + " over " + entry.revision());
      }
    }
    if (begun.ballot.isForced()) {
      before.stream().filter(other -> isEarlier(other, begun)).forEach(Ledger::onReadLeaseIgnored);
    }
    if (!begun.ballot.isElection()) {
      requireEmpty(world, begun);
      return;
    }
    if (!world.plan.durable() && !world.oracle.elections.hasOperatorPromoted()) {
      throw new InvariantViolation(
          Invariant.OTHER_LEADERSHIP, leadership + " was elected without disks or an operator");
    }
    for (Ledger other : before) {
      if (other.sharesBranchWith(begun) && other.leadership.epoch() == leadership.epoch()) {
        throw new InvariantViolation(
            Invariant.ONE_LEADERSHIP, leadership + " and " + other.leadership + " have begun");
      }
    }
    if (!begun.ballot.isWithoutQuorum() && !hasElectionQuorum(world, begun)) {
      throw new InvariantViolation(
          Invariant.ELECTION_QUORUM,
          leadership
              + " began with the votes of "
              + begun.ballot.cast().stream()
                  .map(vote -> vote.process() + (vote.isComplete() ? "" : " (incomplete)"))
                  .toList());
    }
    begun.late =
        before.stream().anyMatch(other -> other.sharesBranchWith(begun) && isEarlier(begun, other));
    requireNoReadLease(world, begun);
  }

  /** Checks a vote request that a candidate sends. */
  public static void onVoteRequest(SimWorld world, Ballot ballot, VoteRequest request) {
    SimNode candidate = ballot.candidate;
    if (request.force() && !ballot.isForced()) {
      throw new InvariantViolation(
          Invariant.LEADER_STABILITY, candidate + " forces an election without an operator");
    }
    if (candidate.node().view().candidateAfterTimeout() || !hasOtherCause(world, ballot)) {
      onElectionTimeout(world, candidate);
    }
  }

  /**
   * Whether something other than an election timeout may have started the election. A takeover is
   * recognized by the candidate's own account, and {@link Outage} checks that none is in vain.
   */
  private static boolean hasOtherCause(SimWorld world, Ballot ballot) {
    SimNode candidate = ballot.candidate;
    return ballot.isPromotion()
        || candidate.wasTransferTarget
        || candidate.index == 0
        || world.oracle.ledgers().stream().anyMatch(ledger -> ledger.leader == candidate)
        || candidate.isTakingOver();
  }

  /**
   * Checks a node that requests votes after an election timeout: no leader may have had steady
   * followers. A leader that has only just recovered is allowed, because the voters may have sent
   * their pre-votes before its next heartbeat arrived. So is a leader that kept its read lease
   * through alternating followers, and any leader if the candidate was paused after its pre-vote.
   * Not promised: "An election that has begun can replace a healthy leader".
   */
  private static void onElectionTimeout(SimWorld world, SimNode candidate) {
    Long pausedNanos = candidate.pausedNanos;
    if (pausedNanos != null && world.timeline.nowNanos() - pausedNanos < STEADY_NANOS) {
      return;
    }
    for (SimNode node : world.nodes) {
      if (node != candidate
          && node.hasHeldReadLeaseFor(STEADY_NANOS)
          && hasSteadyFollowers(world, node)) {
        throw new InvariantViolation(
            Invariant.LEADER_STABILITY,
            candidate + " starts an election, but a quorum still follows " + node);
      }
    }
  }

  /** Whether so many voters had uninterrupted leader contact that the rest cannot elect another. */
  private static boolean hasSteadyFollowers(SimWorld world, SimNode leader) {
    Membership members = Objects.requireNonNull(leader.node().state().membership());
    long steady =
        world.nodes.stream()
            .filter(node -> node.isIn(members, members.config().incoming()))
            .filter(node -> node.hasHadLeaderContactFor(STEADY_NANOS))
            .count();
    int voters = members.config().size();
    return steady >= voters - world.plan.fewestVotes(voters, members.policy());
  }

  /**
   * Checks a leadership that starts serving. One that was superseded before it began must never
   * serve.
   */
  static void onServing(SimWorld world, Ledger serving) {
    if (!world.plan.durable()) {
      return; // not promised: "In memory, there can be two leaders"
    }
    world.oracle.members.onServing(world, serving);
    if (serving.late) {
      throw new InvariantViolation(
          Invariant.ONE_LEADERSHIP, serving.leadership + " serves, and began after a later one");
    }
    requireNoReadLease(world, serving);
  }

  public static boolean isEarlier(Ledger one, Ledger other) {
    return one.leadership.epoch() < other.leadership.epoch();
  }

  /** No earlier leader may still serve confirmed reads. */
  private static void requireNoReadLease(SimWorld world, Ledger leading) {
    for (SimNode node : world.nodes) {
      Ledger other = node.isServing() ? world.oracle.ledgerOf(node) : null;
      if (node != leading.leader
          && other != null
          && isEarlier(other, leading)
          && other.sharesBranchWith(leading)
          && !other.isReadLeaseIgnored()) {
        other.replacedNanos = Math.min(other.replacedNanos, world.timeline.nowNanos());
        if (node.holdsReadLease()) {
          throw new InvariantViolation(
              Invariant.READ_LEASE,
              leading.leadership + " while " + node + " may serve " + other.leadership);
        }
      }
    }
  }

  /** Whether both the incoming and the outgoing configuration have cast enough votes. */
  static boolean hasElectionQuorum(SimWorld world, Ledger begun) {
    return hasElectionQuorum(world, begun, begun.members.config().incoming())
        && hasElectionQuorum(world, begun, begun.members.config().outgoing());
  }

  /** In a new cluster, no node has data, and all must vote. */
  private static boolean hasElectionQuorum(SimWorld world, Ledger begun, long voters) {
    int empty = 0;
    int complete = 0;
    for (SimNode node : world.nodes) {
      if (node.isIn(begun.members, voters)
          && (node == begun.leader || node.hasSentVote(begun.leadership))) {
        List<Vote> votes = node.votesFor(begun.leadership);
        empty += votes.stream().anyMatch(Vote::isEmpty) ? 1 : 0;
        complete += votes.stream().anyMatch(Vote::isComplete) ? 1 : 0;
      }
    }
    int nodes = Long.bitCount(voters);
    return empty == nodes || complete >= world.plan.votesNeeded(nodes, begun.members.policy());
  }

  /** Without disks, the start quorum must have responded, and all responders must be empty. */
  private static void requireEmpty(SimWorld world, Ledger begun) {
    int responses = 0;
    for (Reply reply : begun.leader.heartbeatReplies()) {
      responses++;
      if (!reply.isEmpty() || reply.votedFor().epoch() >= begun.leadership.epoch()) {
        throw new InvariantViolation(
            Invariant.OTHER_LEADERSHIP, begun.leadership + " began over " + reply);
      }
    }
    if (responses < Math.min(world.plan.followers(), Math.max(1, world.plan.startQuorum()))) {
      throw new InvariantViolation(
          Invariant.OTHER_LEADERSHIP, begun.leadership + " began with " + responses + " responses");
    }
  }
}
