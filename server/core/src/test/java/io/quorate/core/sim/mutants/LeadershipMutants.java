package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of persistence and leader election. */
final class LeadershipMutants {

  private LeadershipMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "an append is acknowledged before it is persisted",
            Invariant.PERSISTED_FIRST,
            "PeerRequestHandler.java",
            "roles.onAppend(nowNanos); } persistence.afterPersisted(() -> "
                + "respond.accept(reply));",
            "roles.onAppend(nowNanos); } respond.accept(reply);"),
        Mutant.of(
            "a skipped write is acknowledged before the newer one is persisted",
            Invariant.PERSISTED_FIRST,
            "PeerRequestHandler.java",
            "roles.onAppend(nowNanos); } persistence.afterPersisted(() -> "
                + "respond.accept(reply));",
            "roles.onAppend(nowNanos); } boolean skipped = true; for (var "
                + "mutation : append.mutations()) { var progress = "
                + "state.store().newest(mutation.key()); skipped &= progress != null && "
                + "!progress.revision().equals(mutation.revision()); } if (skipped) { "
                + "respond.accept(reply); } else { persistence.afterPersisted(() -> "
                + "respond.accept(reply)); }"),
        Mutant.of(
            "a snapshot is acknowledged before it is persisted",
            Invariant.PERSISTED_FIRST,
            "PeerRequestHandler.java",
            "return false; } persistence.afterPersisted(() -> " + "respond.accept(reply));",
            "return false; } respond.accept(reply);"),
        Mutant.of(
            "the leader confirms what its own disk has not persisted",
            Invariant.PERSISTED_FIRST,
            "ConfirmationRule.java",
            "return progress.isPersisted(write.diskPosition);",
            "return true;"),
        Mutant.of(
            "a node votes twice in an epoch",
            Invariant.ONE_VOTE_PER_EPOCH,
            "Follower.java",
            List.of(
                "request.proposed().epoch() <= state.votedFor().epoch()",
                "request.proposed().epoch() < state.votedFor().epoch()",
                "request.proposed().epoch() > enteredEpoch()",
                "true")),
        Mutant.of(
            "a vote is sent before it is persisted",
            Invariant.PERSISTED_FIRST,
            "PeerRequestHandler.java",
            "roles.onVoted(); persistence.afterPersisted(() -> respond.accept(reply));",
            "roles.onVoted(); respond.accept(reply);"),
        Mutant.of(
            "appends of an older epoch are accepted",
            Invariant.OLDER_REFUSED,
            "Follower.java",
            "|| !append.leadership().equals(state.votedFor())) {",
            ") {"),
        Mutant.of(
            "versions are compared without their epochs",
            Invariant.LEADER_COMPLETENESS,
            "Revision.java",
            "return epoch != otherEpoch ? epoch > otherEpoch : version > otherVersion;",
            "return version != otherVersion ? version > otherVersion : epoch > otherEpoch;"),
        Mutant.of(
            "the vote of a node that lost its data counts",
            Invariant.ELECTION_QUORUM,
            "Reply.java",
            "return intact() && !isUninitialised();",
            "return intact();"),
        Mutant.of(
            "the vote of a node with a partial snapshot counts",
            Invariant.ELECTION_QUORUM,
            "Reply.java",
            "return intact() && !isUninitialised();",
            "return !isUninitialised();"),
        Mutant.of(
            "a node with a partial snapshot reports a complete state",
            Invariant.BATCH_ATOMICITY,
            "IncomingSnapshot.java",
            "if (arriving.isInPlace()) { state.setIntact(false); }",
            ""),
        Mutant.of(
            "a partial snapshot is resumed although tombstones were collected",
            Invariant.APPLIED_IS_A_PREFIX,
            "CatchUp.java",
            "|| writes.tombstoneFloor() > snapshot.tombstonesNeededAbove()",
            ""),
        Mutant.of(
            "a chunk of another snapshot is accepted",
            Invariant.APPLIED_IS_A_PREFIX,
            "SnapshotInstall.java",
            "return is(chunk.head()) && chunk.number() == nextNumber;",
            "return chunk.number() == nextNumber;"),
        Mutant.of(
            "the election timer never fires",
            Invariant.ELECTED,
            "RoleManager.java",
            "return electionTimer.hasExpired(nowNanos) && mayRunUnattended();",
            "return nowNanos < 0;"),
        Mutant.of(
            "an election timeout starts a forced election",
            Invariant.LEADER_STABILITY,
            "RoleManager.java",
            "ElectionCause.TIMEOUT, false, nowNanos",
            "ElectionCause.TIMEOUT, true, nowNanos"),
        Mutant.of(
            "a node continues its pre-vote after voting for another",
            Invariant.LEADER_STABILITY,
            "RoleManager.java",
            "isSuspicion() && candidate.election().isPreVote()",
            "isSuspicion() && nowNanos < 0"),
        Mutant.of(
            "a pre-vote succeeds although the voters have a leader",
            Invariant.LEADER_STABILITY,
            "PreVote.java",
            "enough && free.isEnough()",
            "enough"),
        Mutant.of(
            "one vote too few elects",
            Invariant.ELECTION_QUORUM,
            "Election.java",
            ": votes.isEnough();",
            ": votes.nodes() + 1 >= votes.needed();"),
        Mutant.of(
            "an ordinary election wins without a quorum",
            Invariant.ELECTION_QUORUM,
            "Election.java",
            "settings.force() &&",
            ""),
        Mutant.of(
            "an ordinary election wins without a quorum after a forced one",
            Invariant.ELECTION_QUORUM,
            "Election.java",
            "settings.force() &&",
            "(settings.force() || (settings.durable() && state.epochState().unclean())) &&"),
        Mutant.of(
            "a candidate pulls nothing once a promotion was forced",
            Invariant.LEADER_COMPLETENESS,
            "StatePull.java",
            "return mergesPlanned && parts.isEmpty();",
            "return state.epochState().unclean() || (mergesPlanned && parts.isEmpty());"),
        Mutant.of(
            "a forced candidate ignores the state of its voters",
            Invariant.LEADER_COMPLETENESS,
            "VoteCollector.java",
            "vote -> true",
            "vote -> !settings.force()"),
        Mutant.of(
            "a winner keeps the epoch of its predecessor",
            Invariant.ONE_LEADERSHIP,
            "NewEpoch.java",
            "new EpochState(leadership,",
            "new EpochState(newCluster || !settings.durable() ? leadership : "
                + "new Leadership(state.epochState().leadership().epoch(), leadership.id()),"),
        Mutant.of(
            "every leader admits a wiped follower at once",
            Invariant.FORGOTTEN_VOTE,
            "Replicator.java",
            "|| lacksQuorumSinceForced",
            "|| settings.elected()"),
        Mutant.of(
            "an ordinary election is flagged as unclean",
            Invariant.UNCLEAN_FLAG,
            "NewEpoch.java",
            "|| !settings.durable()",
            "|| !settings.durable() || !newCluster"),
        Mutant.of(
            "an ordinary election clears the flag unclean",
            Invariant.UNCLEAN_FLAG,
            "NewEpoch.java",
            "|| (state.epochState().unclean() && !newCluster)",
            ""),
        Mutant.of(
            "an append leaves a follower incomplete",
            Invariant.INCOMPLETE_ONLY_BY_SNAPSHOT,
            "IncomingSnapshot.java",
            "void endIfObsolete() {",
            "void endIfObsolete() { state.setIntact(state.isIntact() && install != null);"),
        Mutant.of(
            "a node calls itself incomplete instead of staging a small snapshot",
            Invariant.INCOMPLETE_ONLY_BY_SNAPSHOT,
            "SnapshotInstall.java",
            "this.inPlace = head.isFull() && (",
            "this.inPlace = !head.isFull() || ("),
        Mutant.of(
            "a majority elects regardless of the minimum write quorum",
            Invariant.ELECTION_QUORUM,
            "ElectionQuorum.java",
            "return Math.max(followers - writeQuorum + 1, nodes / 2 + 1);",
            "return nodes / 2 + 1;"),
        Mutant.of(
            "a leadership begins at the applied prefix instead of the highest version",
            Invariant.VERSIONS_RISE,
            "NewEpoch.java",
            "Math.max(1, Math.max(electorate.newestVersion(), pull.highestVersion()));",
            "Math.max(1, state.applied().through());"),
        Mutant.of(
            "a leader serves before followers have entered",
            Invariant.ENTERED_BEFORE_SERVICE,
            "LeaderSettings.java",
            "return elected ? Math.min(minimum, followers) : 0;",
            "return 0;"),
        Mutant.of(
            "confirmed reads need no lease",
            Invariant.READ_LEASE,
            "QuorumContact.java",
            "return followers.readLeaseUntilNanos(minimum.readLeaseQuorum());",
            "return Long.MAX_VALUE;"),
        Mutant.of(
            "a follower votes despite a lease",
            Invariant.READ_LEASE,
            "Follower.java",
            "} else if (!request.force()) {",
            "} else if (nowNanos < 0) {"),
        Mutant.of(
            "an incremental snapshot misses collected tombstones",
            Invariant.ENTERED_EXACTLY,
            "NodeState.java",
            "|| tombstoneFloor > through) {",
            ") {"),
        Mutant.of(
            "an incremental snapshot is sent to a follower that is ahead of its leader",
            Invariant.ENTERED_EXACTLY,
            "NodeState.java",
            "if (!merged && other.lastVersion() > through) {",
            "if (!merged && other.lastVersion() < 0) {"),
        Mutant.of(
            "an incremental snapshot is sent to a follower beyond the inherited prefix",
            Invariant.ENTERED_EXACTLY,
            "NodeState.java",
            "return through <= ancestor.through() ? through : 0;",
            "return through;"),
        Mutant.of(
            "entering an epoch keeps entries above the snapshot's version",
            Invariant.ENTERED_EXACTLY,
            "SnapshotInstall.java",
            "entering ? Long.MAX_VALUE : head.version();",
            "head.version();"),
        Mutant.of(
            "recovery decides again whether a snapshot is installed in place",
            Invariant.RECOVERY,
            "StateReplay.java",
            "state.incoming().addMutation(mutation);",
            "state.incoming().receiveMutation(mutation);"),
        Mutant.of(
            "inherited writes are served before followers have entered",
            Invariant.ENTERED_BEFORE_SERVICE,
            "Leader.java",
            "&& followers.entered() >= servingQuorum()",
            ""));
  }
}
