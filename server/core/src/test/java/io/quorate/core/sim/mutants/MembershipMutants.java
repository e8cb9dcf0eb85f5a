package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of membership changes. */
final class MembershipMutants {

  private MembershipMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a learner counts towards write quorums",
            Invariant.CONFIRMED_IS_HELD,
            "ConfirmationRule.java",
            "return (voterMask >> follower & 1) != 0;",
            "return follower >= 0;"),
        Mutant.of(
            "a removed node votes",
            Invariant.ELECTION_QUORUM,
            "Electorate.java",
            "nodes += JointConfig.contains(voters, members.nodeOf(peer.index)) ? 1 : 0;",
            "nodes += JointConfig.contains(voters | members.config().outgoing(), "
                + "members.nodeOf(peer.index)) ? 1 : 0;"),
        Mutant.of(
            "two nodes are removed at once",
            Invariant.ONE_CHANGE,
            "Membership.java",
            "return withVoters(config.incoming() & ~(1L << node), node);",
            "return withVoters(config.incoming() & ~(1L << node) & ~(1L << (node + 1)), "
                + "node);"),
        Mutant.of(
            "an election ignores the outgoing voters",
            Invariant.ELECTION_QUORUM,
            "Electorate.java",
            "tally(config.outgoing(), withSelf, others)",
            "tally(config.incoming(), withSelf, others)"),
        Mutant.of(
            "a new configuration serves before enough nodes know it",
            Invariant.CHANGE_STAYS,
            "Leader.java",
            "&& followers.isMembershipCommitted()",
            ""),
        Mutant.of(
            "a candidate with an outdated configuration gets a vote",
            Invariant.CHANGE_STAYS,
            "PeerRequestHandler.java",
            "members.config().epoch() > request.membersEpoch()",
            "request.membersEpoch() < 0"),
        Mutant.of(
            "a removed node keeps serving",
            Invariant.REMOVED,
            "Node.java",
            "return !roles.isRemoved()\n        && (",
            "return ("));
  }
}
