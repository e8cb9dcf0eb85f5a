package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.Ballot;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.Vote;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a candidate wins only with valid votes that have reached it, and takes over all that
 * its voters have.
 */
final class ElectionRules implements Observer {

  /** A vote that has reached its candidate, and when that had requested it. */
  private record Received(Vote vote, long lastVersion, long requestedNanos) {}

  private final SimWorld world;

  /** The votes of each election, by voter. Those that have expired are removed at the count. */
  private final Map<Leadership, Map<SimNode, Received>> elections = new HashMap<>();

  private final Set<Leadership> counted = new HashSet<>();

  /** Every policy that a node has stored. */
  private final Set<QuorumPolicy> policies = new HashSet<>();

  ElectionRules(SimWorld world) {
    this.world = world;
  }

  private Map<SimNode, Received> votesFor(Leadership leadership) {
    return elections.computeIfAbsent(leadership, first -> new LinkedHashMap<>());
  }

  @Override
  public void onStep(SimNode node) {
    policies.add(node.node().state().policy());
  }

  @Override
  public void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {
    if (!awaited
        || !(request.message() instanceof VoteRequest)
        || counted.contains(request.leadership())) {
      return;
    }
    SimNode voter = request.receiver();
    Vote vote = voter.monitorOf(reply.process()).voteFor(request.leadership());
    if (vote != null && reply.verdict() == Reply.Verdict.ACCEPTED) {
      requireReported(vote, (VoteReply) reply);
      votesFor(request.leadership())
          .put(voter, new Received(vote, reply.lastVersion(), request.sentNanos()));
    } else {
      votesFor(request.leadership()).remove(voter);
    }
  }

  /** The policy may have changed since the pre-vote. A node without data need not keep one. */
  private static void requireReported(Vote vote, VoteReply reply) {
    ReportedPolicy reported = reply.stored();
    if (reported == null
        || (reply.hasIntactData() && vote.policy().isNewerThan(reported.policy()))) {
      throw new InvariantViolation(
          Invariant.VOTERS_ARE_MERGED,
          vote.process() + " votes without reporting " + vote.policy());
    }
  }

  @Override
  public void onVotesCounted(Ballot ballot) {
    counted.add(ballot.leadership);
    if (!world.plan.durable()) {
      return;
    }
    SimNode candidate = ballot.candidate;
    Map<SimNode, Received> votes = votesFor(ballot.leadership);
    long validSinceNanos = candidate.nowNanos() - world.plan.readLeaseNanos();
    votes.values().removeIf(each -> each.requestedNanos() < validSinceNanos);
    Vote own = candidate.monitor().voteFor(ballot.leadership);
    if (own == null || !candidate.monitor().durableState().votedFor().equals(ballot.leadership)) {
      throw new InvariantViolation(
          Invariant.VOTES_ARE_VALID, candidate + " counts its own vote before it is persisted");
    }
    votes.put(candidate, new Received(own, own.applied(), candidate.nowNanos()));
  }

  @Override
  public void onBegun(Ledger ledger) {
    if (!world.plan.durable()) {
      return;
    }
    JointConfig config = ledger.members.config();
    Map<SimNode, Received> votes = new LinkedHashMap<>(votesFor(ledger.leadership));
    votes
        .keySet()
        .removeIf(node -> !node.isIn(ledger.members, config.incoming() | config.outgoing()));
    boolean founds =
        votes.size() == config.size()
            && votes.values().stream().allMatch(each -> each.vote().isEmpty());
    List<Received> valid =
        votes.values().stream().filter(each -> each.vote().isComplete()).toList();
    if (!founds && !ledger.ballot.isForced()) {
      requireQuorum(ledger, valid.stream().map(Received::vote).toList());
      valid.forEach(each -> requireNewerPolicy(ledger, each.vote()));
    }
    if (ledger.partialBatchesBelowEpoch() < ledger.leadership.epoch()
        && !world.oracle.hasDuplicateEpochs()) {
      requireMerged(ledger, valid);
      requireAncestry(ledger);
    }
  }

  /** A follower whose state ends within an ancestor's writes is sent only what is newer. */
  private static void requireAncestry(Ledger ledger) {
    for (EpochState.Ancestor ancestor : ledger.leader.node().state().epochState().ancestors()) {
      if (!ancestor.leadership().isAbandoned()
          && ancestor.through() > inheritedThrough(ledger, ancestor.leadership())) {
        throw new InvariantViolation(
            Invariant.ANCESTRY_IS_TRUE, ledger.leadership + " claims to descend from " + ancestor);
      }
    }
  }

  /** Through which version the leadership has inherited all writes of the other; 0 if none. */
  private static long inheritedThrough(Ledger ledger, Leadership ancestor) {
    Ledger parent = ledger.lineage.parent();
    if (parent == null) {
      return ledger.mayHaveLostWrites() ? Long.MAX_VALUE : 0; // a salvaged state has no lineage
    }
    if (!parent.leadership.equals(ancestor)) {
      return inheritedThrough(parent, ancestor);
    }
    var inherited = new BitSet();
    for (Vote vote : ledger.ballot.sources()) {
      if (vote.entered().equals(ancestor)) {
        inherited.set(0, Math.toIntExact(vote.applied() + 1));
        FollowerRecord.addAll(vote.appliedAbove(), inherited);
      }
    }
    return inherited.nextClearBit(0) - 1L;
  }

  private void requireQuorum(Ledger ledger, List<Vote> votes) {
    Membership members = ledger.members;
    int minimum = members.policy().minimumOr(world.plan.initialMinimum());
    if (!ledger.ballot.isQuorum(votes, members, members.config().incoming(), minimum)
        || !ledger.ballot.isQuorum(votes, members, members.config().outgoing(), minimum)) {
      throw new InvariantViolation(
          Invariant.VOTES_ARE_VALID,
          ledger.leadership
              + " began with the valid votes of "
              + votes.stream().map(Vote::process).toList());
    }
  }

  /** The first policy of an epoch repeats one that is no older than that of any voter. */
  private void requireNewerPolicy(Ledger ledger, Vote vote) {
    QuorumPolicy first = ledger.members.policy();
    if (vote.policy().isSet()
        && policies.stream()
            .filter(policy -> !vote.policy().isNewerThan(policy))
            .noneMatch(
                policy ->
                    policy.sequence() + 1 == first.sequence()
                        && policy.minimum() == first.minimum())) {
      throw new InvariantViolation(
          Invariant.VOTERS_ARE_MERGED,
          ledger.leadership + " began with " + first + ", and a voter has " + vote.policy());
    }
  }

  /** The candidate cannot tell which writes of the latest epoch were confirmed, so it needs all. */
  private void requireMerged(Ledger ledger, List<Received> votes) {
    long latestEpoch =
        votes.stream().mapToLong(each -> each.vote().entered().epoch()).max().orElse(0);
    for (Received each : votes) {
      Vote vote = each.vote();
      if (each.lastVersion() > ledger.base) {
        throw new InvariantViolation(
            Invariant.VOTERS_ARE_MERGED,
            ledger.leadership
                + " begins below version "
                + each.lastVersion()
                + " of "
                + vote.process());
      }
      for (int key = 0; key < vote.entries().size(); key++) {
        Entry entry = vote.entries().get(key);
        if (entry != null
            && entry.epoch() == latestEpoch
            && vote.entered().epoch() == latestEpoch) {
          requireInherited(ledger, world.oracle.require(key, entry, "a voter"), vote);
        }
      }
    }
  }

  private void requireInherited(Ledger ledger, ClientWrite write, Vote vote) {
    Entry inherited = ledger.inherited(write.key);
    if (inherited == null ? !world.oracle.mayBeAbsent(write) : !write.isCoveredBy(inherited)) {
      throw new InvariantViolation(
          Invariant.VOTERS_ARE_MERGED,
          ledger.leadership + " began without " + write + " of " + vote.process());
    }
  }
}
