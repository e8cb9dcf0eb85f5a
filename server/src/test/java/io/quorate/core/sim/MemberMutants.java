package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of membership changes. */
final class MemberMutants {

  private MemberMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a learner counts towards write quorums",
            Promise.CONFIRMED_IS_A_PREFIX,
            "AppendedWrites.java",
            "if ((counting >> follower & 1) != 0) {",
            "if (follower >= 0) {"),
        Mutant.of(
            "a learner votes",
            Promise.GRANTS_NEEDED,
            "Electorate.java",
            List.of(
                "nodes += Votes.has(voters, members.nodeOf(peer.follower)) ? 1 : 0;",
                "nodes += voters != 0 ? 1 : 0;",
                "&& votes(peer) && reply.counts() && which", "&& reply.counts() && which")),
        Mutant.of(
            "a removed node votes",
            Promise.GRANTS_NEEDED,
            "Electorate.java",
            "nodes += Votes.has(voters, members.nodeOf(peer.follower)) ? 1 : 0;",
            "nodes += Votes.has(voters | members.votes().before(), members.nodeOf(peer.follower)) ? 1 : 0;"),
        Mutant.of(
            "two nodes are removed at once",
            Promise.ONE_CHANGE,
            "Membership.java",
            "return changed(votes.now() & ~(1L << node), node);",
            "return changed(votes.now() & ~(1L << node) & ~(1L << (node + 1)), node);"),
        Mutant.of(
            "an election ignores the outgoing voters",
            Promise.GRANTS_NEEDED,
            "Electorate.java",
            "tally(votes.before(), withSelf, others)",
            "tally(votes.now(), withSelf, others)"),
        Mutant.of(
            "a new configuration serves before enough nodes know it",
            Promise.CHANGE_STAYS,
            "Leader.java",
            "\n        && followers.isChangeKnown()",
            ""),
        Mutant.of(
            "a candidate with an outdated configuration gets a vote",
            Promise.CHANGE_STAYS,
            "Answers.java",
            "members.votes().epoch() > request.membersEpoch()",
            "request.membersEpoch() < 0"),
        Mutant.of(
            "a removed node keeps serving",
            Promise.REMOVED,
            "Node.java",
            "return !roles.isRemoved()\n        && (",
            "return ("));
  }
}
