package io.quorate.core.sim;

import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults planted in how nodes come and go. */
final class MemberMutants {

  private MemberMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
                "a node that learns counts for writes",
                "AppendedWrites.java",
                "if ((counting >> follower & 1) != 0) {",
                "if (follower >= 0) {")
            .shownBy(88),
        Mutant.of(
                "a node that learns has a say in elections",
                "Electorate.java",
                List.of(
                    "nodes += Votes.has(voters, members.nodeOf(peer.follower)) ? 1 : 0;",
                    "nodes += voters != 0 ? 1 : 0;",
                    "          && votes(peer)\n          && reply.counts()",
                    "          && reply.counts()"))
            .shownBy(98),
        Mutant.of(
                "a node that was removed votes",
                "Electorate.java",
                "nodes += Votes.has(voters, members.nodeOf(peer.follower)) ? 1 : 0;",
                "nodes += Votes.has(voters | members.votes().before(), members.nodeOf(peer.follower)) ? 1 : 0;")
            .shownBy(98),
        Mutant.of(
                "two nodes leave at once",
                "Membership.java",
                "return changed(votes.now() & ~(1L << node), node);",
                "return changed(votes.now() & ~(1L << node) & ~(1L << (node + 1)), node);")
            .shownBy(116),
        Mutant.of(
                "the nodes before a change have no say",
                "Electorate.java",
                "tally(votes.before(), withSelf, others)",
                "tally(votes.now(), withSelf, others)")
            .shownBy(116),
        Mutant.of(
                "a change counts before enough nodes know of it",
                "Leader.java",
                "\n        && followers.isChangeKnown()",
                "")
            .shownBy(176),
        Mutant.of(
                "a candidate that has missed a change is granted an epoch",
                "Answers.java",
                "members.votes().epoch() > request.membersEpoch()",
                "request.membersEpoch() < 0")
            .shownBy(95),
        Mutant.of(
                "a node that was removed goes on serving",
                "Node.java",
                "return !roles.isRemoved()\n        && (",
                "return (")
            .shownBy(19));
  }
}
