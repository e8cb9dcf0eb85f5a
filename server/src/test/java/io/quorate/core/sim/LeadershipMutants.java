package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of persistence and leader election. */
final class LeadershipMutants {

  private LeadershipMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "an append is acknowledged before it is persisted",
            Promise.PERSISTED_FIRST,
            "Answers.java",
            "follower.onAppend(append, nowNanos);\n"
                + "    persisting.then(() -> answer.accept(reply));",
            "follower.onAppend(append, nowNanos);\n    answer.accept(reply);"),
        Mutant.of(
            "a skipped write is acknowledged before the newer one is persisted",
            Promise.PERSISTED_FIRST,
            "Answers.java",
            "follower.onAppend(append, nowNanos);\n"
                + "    persisting.then(() -> answer.accept(reply));",
            """
            follower.onAppend(append, nowNanos);
                boolean skipped = true;
                for (var mutation : append.mutations()) {
                  var held = state.store().newest(mutation.key());
                  skipped &= held != null && !held.token().equals(mutation.token());
                }
                if (skipped) {
                  answer.accept(reply);
                } else {
                  persisting.then(() -> answer.accept(reply));
                }
            """),
        Mutant.of(
            "a snapshot is acknowledged before it is persisted",
            Promise.PERSISTED_FIRST,
            "Answers.java",
            "follower.onSnapshot(chunk, nowNanos);\n"
                + "    persisting.then(() -> answer.accept(reply));",
            "follower.onSnapshot(chunk, nowNanos);\n    answer.accept(reply);"),
        Mutant.of(
            "the leader confirms what its own disk has not persisted",
            Promise.PERSISTED_FIRST,
            "Write.java",
            "return diskPosition <= position || required == 0;",
            "return diskPosition <= position || required >= 0;"),
        Mutant.of(
            "a node votes twice in an epoch",
            Promise.GRANTED_ONCE,
            "Follower.java",
            "request.candidate().epoch() <= state.granted().epoch()",
            "request.candidate().epoch() < state.granted().epoch()"),
        Mutant.of(
            "a vote is sent before it is persisted",
            Promise.PERSISTED_FIRST,
            "Answers.java",
            "roles.onGranted();\n    persisting.then(() -> answer.accept(reply));",
            "roles.onGranted();\n    answer.accept(reply);"),
        Mutant.of(
            "appends of an older epoch are accepted",
            Promise.OLDER_REFUSED,
            "Follower.java",
            "\n        || !append.leadership().equals(state.granted())) {",
            ") {"),
        Mutant.of(
            "versions are compared without their epochs",
            Promise.CONFIRMED_STAYS,
            "Token.java",
            "return epoch != otherEpoch ? epoch > otherEpoch : version > otherVersion;",
            "return version != otherVersion ? version > otherVersion : epoch > otherEpoch;"),
        Mutant.of(
            "the state of voters in other epochs is merged",
            Promise.CONVERGENCE,
            "StatePull.java",
            "if (grant.leadership().equals(state.epochState().leadership())) {",
            "if (grant.counts()) {"),
        Mutant.of(
            "only the state of the most up-to-date voter is merged",
            Promise.CONFIRMED_STAYS,
            "StatePull.java",
            "if (grant.lastVersion() > through) {",
            "if (grant.lastVersion() < 0) {"),
        Mutant.of(
            "the candidate pulls the state of the first voter",
            Promise.ELECTED,
            "StatePull.java",
            "|| isFurther(grant, best.leadership(), best.appliedVersion())) {",
            ") {"),
        Mutant.of(
            "the vote of a node that lost its data counts",
            Promise.GRANTS_NEEDED,
            "Reply.java",
            "return complete && !isUninitialised();",
            "return complete;"),
        Mutant.of(
            "the vote of a node with a partial snapshot counts",
            Promise.GRANTS_NEEDED,
            "Reply.java",
            "return complete && !isUninitialised();",
            "return !isUninitialised();"),
        Mutant.of(
            "a node with a partial snapshot reports a complete state",
            Promise.TOGETHER,
            "IncomingSnapshot.java",
            "    if (arriving.isInPlace()) {\n      state.setComplete(false);\n    }\n",
            ""),
        Mutant.of(
            "a partial snapshot of another attempt is resumed",
            Promise.CONVERGENCE,
            "CatchUp.java",
            "\n        || reply.install().attempt() != snapshot.head().attempt()",
            ""),
        Mutant.of(
            "a partial snapshot is resumed although tombstones were collected",
            Promise.APPLIED_IS_A_PREFIX,
            "CatchUp.java",
            "\n        || retention.tombstoneFloor() > snapshot.tombstonesNeededAbove()",
            ""),
        Mutant.of(
            "a chunk of another snapshot is accepted",
            Promise.APPLIED_IS_A_PREFIX,
            "SnapshotInstall.java",
            "return is(chunk.head()) && chunk.number() == nextNumber;",
            "return chunk.number() == nextNumber;"),
        Mutant.of(
            "the election timer never fires",
            Promise.ELECTED,
            "Roles.java",
            "&& electionTimer.isTooLong(nowNanos) && isVoter()",
            "&& nowNanos < 0"),
        Mutant.of(
            "an election timeout starts a forced election",
            Promise.LEADER_STAYS,
            "Roles.java",
            "Cause.SILENCE, false, nowNanos",
            "Cause.SILENCE, true, nowNanos"),
        Mutant.of(
            "a node continues its pre-vote after voting for another",
            Promise.LEADER_STAYS,
            "Roles.java",
            "Cause.SILENCE && candidate.election().isPreVote()",
            "Cause.SILENCE && nowNanos < 0"),
        Mutant.of(
            "a pre-vote succeeds although the voters have a leader",
            Promise.LEADER_STAYS,
            "PreVote.java",
            "(enough && free.isEnough())",
            "enough"),
        Mutant.of(
            "one vote too few elects",
            Promise.GRANTS_NEEDED,
            "Candidacy.java",
            ": grants.isEnough();",
            ": grants.nodes() + 1 >= grants.needed();"),
        Mutant.of(
            "a majority elects regardless of the minimum write quorum",
            Promise.GRANTS_NEEDED,
            "Grants.java",
            "return Math.max(followers - least + 1, nodes / 2 + 1);",
            "return nodes / 2 + 1;"),
        Mutant.of(
            "a leadership begins at the applied prefix instead of the highest version",
            Promise.VERSIONS_RISE,
            "Candidacy.java",
            "Math.max(1, Math.max(electorate.newestVersion(), taken.highest()));",
            "Math.max(1, state.applied().through());"),
        Mutant.of(
            "a leader serves before followers have entered",
            Promise.ENTERED_BEFORE_SERVICE,
            "LeaderSettings.java",
            "return granted ? Math.min(minWriteQuorum, followers) : 0;",
            "return 0;"),
        Mutant.of(
            "confirmed reads need no lease",
            Promise.LEASE,
            "Leader.java",
            "sentNanos == null ? Long.MIN_VALUE : sentNanos + settings.leaseNanos();",
            "Long.MAX_VALUE;"),
        Mutant.of(
            "a follower votes despite a lease",
            Promise.LEASE,
            "Follower.java",
            "} else if (!request.force()) {",
            "} else if (nowNanos < 0) {"),
        Mutant.of(
            "an incremental snapshot misses collected tombstones",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            " || collected > through) {",
            ") {"),
        Mutant.of(
            "an incremental snapshot is sent to a follower that is ahead of its leader",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            "if (!merged && other.lastVersion() > through) {",
            "if (!merged && other.lastVersion() < 0) {"),
        Mutant.of(
            "an incremental snapshot is sent to a follower beyond the inherited prefix",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            "return through <= ancestor.through() ? through : 0;",
            "return through;"),
        Mutant.of(
            "entering an epoch keeps entries above the snapshot's version",
            Promise.ENTERED_EXACTLY,
            "SnapshotInstall.java",
            "entering || held.version() <= head.version();",
            "held.version() <= head.version();"),
        Mutant.of(
            "recovery decides again whether a snapshot is installed in place",
            Promise.RECOVERY,
            "StateReplay.java",
            "state.incoming().takeShown(mutation);",
            "state.incoming().show(mutation);"),
        Mutant.of(
            "the remains of an abandoned snapshot are mixed with the next one",
            Promise.TOGETHER,
            "NodeState.java",
            "        leaveEpoch();\n",
            ""),
        Mutant.of(
            "a node that voted for the loser never follows the winner",
            Promise.CONVERGENCE,
            "Follower.java",
            "boolean won =\n",
            "boolean won =\n          epoch < 0 &&\n"),
        Mutant.of(
            "an old leader does not step down",
            Promise.CONVERGENCE,
            "Roles.java",
            "leader.settings().granted() && leader.newer() != null",
            "leader.newer() != null && nowNanos < 0"),
        Mutant.of(
            "inherited writes are served before followers have entered",
            Promise.ENTERED_BEFORE_SERVICE,
            "Leader.java",
            "\n        && followers.entered() >= settings.servingFollowers(followers.size())",
            ""));
  }
}
