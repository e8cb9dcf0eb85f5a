package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults planted in how a node uses its disk, and in how it becomes the leader. */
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
            "an epoch is granted twice",
            Promise.GRANTED_ONCE,
            "Follower.java",
            "request.candidate().epoch() <= state.granted().epoch()",
            "request.candidate().epoch() < state.granted().epoch()"),
        Mutant.of(
            "a grant is answered before it is persisted",
            Promise.PERSISTED_FIRST,
            "Answers.java",
            "roles.onGranted();\n    persisting.then(() -> answer.accept(reply));",
            "roles.onGranted();\n    answer.accept(reply);"),
        Mutant.of(
            "appends of an older epoch are taken",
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
            "what nodes of other epochs hold is merged",
            Promise.CONVERGENCE,
            "StatePull.java",
            "if (grant.leadership().equals(state.epochState().leadership())) {",
            "if (grant.counts()) {"),
        Mutant.of(
            "nothing is merged but the state of the furthest",
            Promise.CONFIRMED_STAYS,
            "StatePull.java",
            "if (grant.lastVersion() > through) {",
            "if (grant.lastVersion() < 0) {"),
        Mutant.of(
            "the state of whoever granted first is taken",
            Promise.ELECTED,
            "StatePull.java",
            "|| isFurther(grant, best.leadership(), best.appliedVersion())) {",
            ") {"),
        Mutant.of(
            "a node that lost its data counts",
            Promise.GRANTS_NEEDED,
            "Reply.java",
            "return complete && !isUninitialised();",
            "return complete;"),
        Mutant.of(
            "a node with half a snapshot counts",
            Promise.GRANTS_NEEDED,
            "Reply.java",
            "return complete && !isUninitialised();",
            "return !isUninitialised();"),
        Mutant.of(
            "a node with half a snapshot takes itself for complete",
            Promise.TOGETHER,
            "IncomingSnapshot.java",
            "    if (arriving.isInPlace()) {\n      state.setComplete(false);\n    }\n",
            ""),
        Mutant.of(
            "half a snapshot is gone on with, whichever it was",
            Promise.CONVERGENCE,
            "CatchUp.java",
            "\n        || reply.install().attempt() != snapshot.head().attempt()",
            ""),
        Mutant.of(
            "half a snapshot is gone on with though deletes were forgotten",
            Promise.APPLIED_IS_A_PREFIX,
            "CatchUp.java",
            "\n        || retention.tombstoneFloor() > snapshot.tombstonesNeededAbove()",
            ""),
        Mutant.of(
            "a chunk of another snapshot is taken for the one that is awaited",
            Promise.APPLIED_IS_A_PREFIX,
            "SnapshotInstall.java",
            "return is(chunk.head()) && chunk.number() == nextNumber;",
            "return chunk.number() == nextNumber;"),
        Mutant.of(
            "nobody stands by itself",
            Promise.ELECTED,
            "Roles.java",
            "&& electionTimer.isTooLong(nowNanos) && isVoter()",
            "&& nowNanos < 0"),
        Mutant.of(
            "a node that stands by itself forces its election",
            Promise.LEADER_STAYS,
            "Roles.java",
            "Cause.SILENCE, false, nowNanos",
            "Cause.SILENCE, true, nowNanos"),
        Mutant.of(
            "a node that has granted another goes on asking",
            Promise.LEADER_STAYS,
            "Roles.java",
            "Cause.SILENCE && candidate.election().isPreVote()",
            "Cause.SILENCE && nowNanos < 0"),
        Mutant.of(
            "a node stands though others hear the leader",
            Promise.LEADER_STAYS,
            "PreVote.java",
            "(enough && free.isEnough())",
            "enough"),
        Mutant.of(
            "one grant too few is enough",
            Promise.GRANTS_NEEDED,
            "Candidacy.java",
            ": grants.isEnough();",
            ": grants.nodes() + 1 >= grants.needed();"),
        Mutant.of(
            "a majority is enough whatever the least quorum",
            Promise.GRANTS_NEEDED,
            "Grants.java",
            "return Math.max(followers - least + 1, nodes / 2 + 1);",
            "return nodes / 2 + 1;"),
        Mutant.of(
            "a leadership begins at what was taken over without gaps",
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
            "a lease is no hindrance",
            Promise.LEASE,
            "Follower.java",
            "} else if (!request.force()) {",
            "} else if (nowNanos < 0) {"),
        Mutant.of(
            "deletes that were forgotten are missing in a difference",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            " || collected > through) {",
            ") {"),
        Mutant.of(
            "a difference is sent to one that holds more than its leader",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            "if (!merged && other.lastVersion() > through) {",
            "if (!merged && other.lastVersion() < 0) {"),
        Mutant.of(
            "a difference is sent to one that went further than was taken over",
            Promise.ENTERED_EXACTLY,
            "NodeState.java",
            "return through <= ancestor.through() ? through : 0;",
            "return through;"),
        Mutant.of(
            "entering drops only what is not above the snapshot",
            Promise.ENTERED_EXACTLY,
            "SnapshotInstall.java",
            "entering || held.version() <= head.version();",
            "held.version() <= head.version();"),
        Mutant.of(
            "whether a snapshot went in place is found anew when the log is read",
            Promise.RECOVERY,
            "StateReplay.java",
            "state.incoming().takeShown(mutation);",
            "state.incoming().show(mutation);"),
        Mutant.of(
            "what is left of a snapshot that came to nothing stays beside another's",
            Promise.TOGETHER,
            "NodeState.java",
            "        leaveEpoch();\n",
            ""),
        Mutant.of(
            "one that granted to a loser never follows the winner",
            Promise.CONVERGENCE,
            "Follower.java",
            "boolean won =\n",
            "boolean won =\n          epoch < 0 &&\n"),
        Mutant.of(
            "an old leader does not give way",
            Promise.CONVERGENCE,
            "Roles.java",
            "leader.settings().granted() && leader.newer() != null",
            "leader.newer() != null && nowNanos < 0"),
        Mutant.of(
            "what was taken over counts as confirmed before it is served",
            Promise.ENTERED_BEFORE_SERVICE,
            "Leader.java",
            "\n        && followers.entered() >= settings.servingFollowers(followers.size())",
            ""));
  }
}
