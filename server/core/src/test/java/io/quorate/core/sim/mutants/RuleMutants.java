package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.rules.Rules;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Omissions that the {@link Rules} must catch, whether or not any damage follows. */
public final class RuleMutants {
  private RuleMutants() {}

  public static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "rollback: a follower takes the confirmed version for committed",
            Invariant.COMMIT_POINT_IS_INHERITED,
            "Follower.java",
            "progress.committedVersion()",
            "progress.confirmedVersion()"),
        Mutant.of(
            "rollback: every dropped write is reported",
            Invariant.NO_FALSE_ROLLBACK,
            "RollbackGuard.java",
            "committedInOwnLineage() > fork.version()",
            "true"),
        Mutant.of(
            "rollback: an overtaken reply counts as a loss",
            Invariant.NO_FALSE_ROLLBACK,
            "FollowerProgress.java",
            "sameProcess ? acknowledgedAtHeartbeat : acknowledged.through()",
            "acknowledged.through()"),
        Mutant.of(
            "degraded: back pressure waits for a follower without progress",
            Invariant.NO_WORSE_THAN_DEAD,
            "BackPressure.java",
            "isWorthWaiting(Followers.NO_TIMEOUT, nowNanos)",
            "defaultQuorum.isMetBy(followers.connectedMask(nowNanos))"),
        Mutant.of(
            "degraded: writes are admitted for a follower without progress",
            Invariant.NO_WORSE_THAN_DEAD,
            "FollowerHealth.java",
            "|| stalled",
            ""),
        Mutant.of(
            "degraded: a leader stays on its disk if default writes need it",
            Invariant.NO_WORSE_THAN_DEAD,
            "Handover.java",
            "return leader.minimum().enforced();",
            "return Math.max(leader.minimum().defaultQuorum(), leader.minimum().enforced());"),
        Mutant.of(
            "degraded: a follower with a hung disk takes over",
            Invariant.NO_WORSE_THAN_DEAD,
            "RoleManager.java",
            "&& hasSoundDisk()",
            ""),
        Mutant.of(
            "degraded: a leader with a paused log keeps leading",
            Invariant.NO_WORSE_THAN_DEAD,
            "DiskMonitor.java",
            "pause.nanos() > linkTimeoutNanos",
            "false"),
        Mutant.of(
            "comparison: a write during the pass counts as a difference",
            Invariant.COMPARED_TRULY,
            "RangeJudge.java",
            "rewritten || inTransit",
            "inTransit"),
        Mutant.of(
            "comparison: a follower that is behind gets no second look",
            Invariant.COMPARED_TRULY,
            "Comparison.java",
            "behind && !found.isEmpty()",
            "false"),
        Mutant.of(
            "comparison: expiry times and leases are left out",
            Invariant.COMPARED_TRULY,
            "RangeContents.java",
            "entry.isEphemeral() ?",
            "false ?"),
        Mutant.of(
            "a restarted follower forgets the read lease that its earlier process gave",
            Invariant.PROMISE_REMEMBERED,
            "ReadLeasePromise.java",
            "mayBeGiven ? startNanos + withMargin(readLeaseNanos) : startNanos",
            "startNanos"),
        Mutant.of(
            "a former leader forgets in a restart the read lease that it gave its successor",
            Invariant.PROMISE_REMEMBERED,
            "Follower.java",
            "&& state.epochState().leadership().equals(state.votedFor());",
            ";"),
        Mutant.of(
            "a shorter read lease cuts a longer one short",
            Invariant.PROMISE_REMEMBERED,
            "ReadLeasePromise.java",
            "Math.max(untilNanos, nowNanos + withMargin(readLeaseNanos))",
            "nowNanos + withMargin(readLeaseNanos)"),
        Mutant.of(
            "a candidate takes the leader for resigned before that has voted",
            Invariant.NO_VOTE_IN_PROMISE,
            "VoteCollector.java",
            "if (leader != null && isAwaited(leader)) {",
            "if (leader != null && leader.preVoteReply != null) { resigned = leader.preVoteReply.leadership(); } else if (leader != null) {"),
        Mutant.of(
            "a leader keeps the read lease of a follower that has lost its disk",
            Invariant.READ_LEASE_WAS_GIVEN,
            "FollowerHeartbeats.java",
            "readLeaseFromNanos = null;",
            ""),
        Mutant.of(
            "the wait of a wiped node counts from its first process",
            Invariant.REFILLED_AFTER_ITS_VOTES,
            "Replicator.java",
            "follower.processSinceNanos = nowNanos;",
            "if (follower.processSinceNanos == 0) { follower.processSinceNanos = nowNanos; }"),
        Mutant.of(
            "a wiped node gets its last chunk during the wait",
            Invariant.REFILLED_AFTER_ITS_VOTES,
            "CatchUp.java",
            "!follower.admitted && snapshot.isNextChunkLast(processOf(follower))",
            "false"),
        Mutant.of(
            "a candidate counts its own vote before that is persisted",
            Invariant.VOTES_ARE_VALID,
            "VoteCollector.java",
            "persistence.afterPersisted(() -> selfPersisted = true);",
            "selfPersisted = true;"),
        Mutant.of(
            "a candidate overlooks the writes that a voter has beyond a gap",
            Invariant.VOTERS_ARE_MERGED,
            "StatePull.java",
            "if (vote.lastVersion() > through) {",
            "if (vote.appliedVersion() > through) {"),
        Mutant.of(
            "an ancestor ends at the newest version, beyond a gap",
            Invariant.ANCESTRY_IS_TRUE,
            "StatePull.java",
            "epochState.leadership(), state.applied().through())",
            "epochState.leadership(), state.lastVersion())"),
        Mutant.of(
            "a leader forgets that a follower has voted in a later epoch",
            Invariant.SUPERSEDED_STOPS,
            "Replicator.java",
            "newerLeadership = reply.votedFor();",
            ""),
        Mutant.of(
            "a restarted follower accepts what was meant for its earlier process",
            Invariant.ONLY_THE_ADDRESSEE,
            "Follower.java",
            "intended.equals(process)",
            "intended.sharesDataWith(process)"),
        Mutant.of(
            "pending writes keep the acknowledgements of an earlier process",
            Invariant.COPIES_ARE_CURRENT,
            "Confirmer.java",
            "for (Write write : pending.all()) { write.withdraw(follower); }",
            ""),
        Mutant.of(
            "stuck writes keep the acknowledgements of an earlier process",
            Invariant.COPIES_ARE_CURRENT,
            "Confirmer.java",
            "stuck.between(0, Long.MAX_VALUE).forEach(write -> write.withdraw(follower));",
            ""),
        Mutant.of(
            "the target of a switchover is invited before it has every write",
            Invariant.TARGET_IS_CAUGHT_UP,
            "Switchover.java",
            "&& leader.followers().isCaughtUp(current.to(), nowNanos)",
            ""),
        Mutant.of(
            "an issued raise of the minimum is not enforced until it is committed",
            Invariant.COMMITTED_BY_REPLIES,
            "MinimumQuorum.java",
            "ceiling = Math.max(ceiling, policy.minimum()); checkCeiling();",
            ""),
        Mutant.of(
            "a follower that has lost its disk still counts as storing the policy",
            Invariant.COMMITTED_BY_REPLIES,
            "FollowerProgress.java",
            "storedPolicy = QuorumPolicy.NONE; storedMembership = false;",
            "storedMembership = false;"),
        Mutant.of(
            "a write forgets that it has read one with w=0",
            Invariant.SENT_WITH_SOURCES,
            "Barriers.java",
            "newestWithoutQuorum = write.version();",
            ""),
        Mutant.of(
            "writes count as possible at the end of a probe, not at its start",
            Invariant.WRITABLE_BY_EVIDENCE,
            "OutageDetector.java",
            "Math.min(replicating.startMillis(), timeMillis)",
            "timeMillis"),
        Mutant.of(
            "a receipt ignores the time of its client",
            Invariant.RECEIPT_COVERS_REQUEST,
            "Deduplicator.java",
            "timeMillis = Math.max(timeMillis, idempotency.timeMillis());",
            ""),
        Mutant.of(
            "a leader announces its inherited writes before it serves",
            Invariant.ANNOUNCED_TRULY,
            "ReplicationSource.java",
            "progress.isServing() ? writes.confirmedVersion() : 0",
            "writes.confirmedVersion()"),
        Mutant.of(
            "the quorum marks count the former leader as its own follower",
            Invariant.ANNOUNCED_TRULY,
            "QuorumTracker.java",
            "&& voter.follower() != formerLeader",
            ""),
        Mutant.of(
            "a follower keeps the confirmed version of its former leader",
            Invariant.PUBLISHED_AS_ANNOUNCED,
            "Follower.java",
            "confirmedVersion = 0;",
            ""),
        Mutant.of(
            "a stalled leader counts as working",
            Invariant.CUT_OFF_IS_NOTICED,
            "LeaderMonitor.java",
            "if (!health.stalled()) {",
            "{"),
        Mutant.of(
            "a restarted follower serves local reads as soon as it is in the epoch",
            Invariant.READS_AFTER_CATCH_UP,
            "Follower.java",
            "&& state.applied().through() >= caughtUpVersion",
            ""),
        Mutant.of(
            "the receipt of an overtaken write is not logged",
            Invariant.STATE_IS_JOURNALED,
            "NodeState.java",
            "if (newer || mutation.attributes().receipt() != null) {",
            "if (newer) {"),
        Mutant.of(
            "a checkpoint forgets the membership",
            Invariant.STATE_IS_JOURNALED,
            "NodeState.java",
            "membership = head.membership();",
            ""),
        Mutant.of(
            "a candidate leads before its epoch is persisted",
            Invariant.PROMISED_AFTER_PERSISTED,
            "Election.java",
            "advanceStage(Stage.PULLING, Stage.PERSISTING, nowNanos);",
            "advanceStage(Stage.PULLING, Stage.WON, nowNanos);"),
        Mutant.of(
            "a key that a snapshot drops stays in the schedule of expiries",
            Invariant.INDEXES_MATCH,
            "Store.java",
            "expiries.replaced(slot, held, null);",
            ""),
        Mutant.of(
            "a checkpoint forgets the tombstone floor",
            Invariant.FLOOR_COVERS_DELETES,
            "NodeState.java",
            "tombstoneFloor = head.tombstoneFloor();",
            ""),
        Mutant.of(
            "a replay leaves no gap in the history for a skipped write",
            Invariant.HISTORY_IS_WHOLE,
            "NodeState.java",
            "history.markGap(version);",
            ""),
        Mutant.of(
            "a full snapshot leaves the receipts of lost writes behind",
            Invariant.NO_RECEIPT_WITHOUT_WRITE,
            "IncomingSnapshot.java",
            "state.store().receipts().retain(arriving.receivedReceiptIds());",
            ""),
        Mutant.of(
            "the cluster time is saved only while values expire",
            Invariant.CLOCK_CONTINUES,
            "ClusterClock.java",
            "if (certain) { wall.save(",
            "if (certain && store.expiries().size() > 0) { wall.save("),
        Mutant.of(
            "a new response does not move the earliest deadline",
            Invariant.RESPONSE_IN_TIME,
            "PendingResponses.java",
            "response.isStuck()); earliestDeadlineNanos = Math.min(earliestDeadlineNanos, response.deadlineNanos);",
            "response.isStuck());"),
        Mutant.of(
            "a vote does not report the voter's policy",
            Invariant.VOTERS_ARE_MERGED,
            "PeerRequestHandler.java",
            "follower.onVoteRequest(request, nowNanos).with(ReportedPolicy.of(state.membership()));",
            "follower.onVoteRequest(request, nowNanos);"),
        Mutant.of(
            "a confirmation is not reported to a listing on another thread",
            Invariant.PAGE_IS_CURRENT,
            "Store.java",
            "changes.record(mutation.key()); settle(slot);",
            "settle(slot);"),
        Mutant.of(
            "a copy of the store does not keep a removed entry",
            Invariant.COPY_IS_OF_ITS_START,
            "Store.java",
            "copy.removing(key, held);",
            ""),
        Mutant.of(
            "a snapshot's second scan leaves out what changed during the first",
            Invariant.SNAPSHOT_KEEPS_UP,
            "SnapshotReader.java",
            "sentThrough = Math.max(head.since(), scanVersion);",
            "sentThrough = state.lastVersion();"),
        Mutant.of(
            "a leader measures its pause after it has noted the time",
            Invariant.PAUSE_IS_AN_OUTAGE,
            "OutageDetector.java",
            "boolean paused = isLong(timeMillis - polledMillis); polledMillis = timeMillis;",
            "polledMillis = timeMillis; boolean paused = isLong(timeMillis - polledMillis);"),
        Mutant.of(
            "a revocation requests the lost followers of its lock",
            Invariant.REVOCATION_IS_ADMITTED,
            "WriteQueue.java",
            "Math.min(requested, leader.minimum().reachableQuorum(requested))",
            "requested"),
        Mutant.of(
            "draining times out only while the operator's request is pending",
            Invariant.HOLD_ENDS,
            "MembershipChange.java",
            "if (stage == Stage.DRAINING && nowNanos - sinceNanos",
            "if (pending != null && stage == Stage.DRAINING && nowNanos - sinceNanos"),
        Mutant.of(
            "a removal does not check the zones again after draining",
            Invariant.REMOVAL_LEAVES_ZONES,
            "MembershipChange.java",
            "serving, caughtUp, nowNanos)",
            "serving, follower -> true, nowNanos)"),
        Mutant.of(
            "writes with the default quorum are not throttled",
            Invariant.FLOOD_IS_BOUNDED,
            "BackPressure.java",
            "writeClass.isForLocks()",
            "!writeClass.hasSmallerQuorum()"),
        Mutant.of(
            "a leader that has once served ends every pre-vote",
            Invariant.UNHEARD_LEADER_YIELDS,
            "RoleManager.java",
            "|| leading.leader().contact().hasQuorumContact(nowNanos)",
            "|| leading.isServing()"));
  }
}
