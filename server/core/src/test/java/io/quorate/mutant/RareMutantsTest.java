package io.quorate.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Mutants of the core that the simulator catches only once in thousands of seeds. Searching for
 * such a seed after each change would take hours, so each must fail a story or unit test that sets
 * up the situation directly.
 */
@Tag("slow")
@DisabledIfSystemProperty(
    named = "quorate.stories",
    matches = "rewrite",
    disabledReason = "the mutants would rewrite the stories")
final class RareMutantsTest {

  private static final String CORE = "io.quorate.core.";

  /**
   * Must pass with every mutant, to show that stories do not fail just because they are reloaded.
   */
  private static final String UNAFFECTED_STORY = "write.txt";

  /** Each names a story's file, or a test method relative to the core's package. */
  private static final List<Mutant> MUTANTS =
      List.of(
          Mutant.of(
              "a waiter is not served after an expiry between ticks",
              "story.MassExpiryTest#waitingWriteIsServedInTheStepThatDeletesItsKey",
              "WriteQueue.java",
              "deleteMoreDue(nowNanos); serveQueued(nowNanos);",
              "deleteMoreDue(nowNanos);"),
          Mutant.of(
              "a lease conflict rests on a pending attachment",
              "pending-attachment.txt",
              "Leases.java",
              "confirmed != null && Objects.equals(lease, confirmed.lease())",
              "true"),
          Mutant.of(
              "a leader that may be replaced reports a lease conflict",
              "pending-attachment.txt",
              "Refusal.java",
              "|| kind == Kind.LEASE_CONFLICT",
              ""),
          Mutant.of(
              "a follower takes over although it reaches too few itself",
              "no-takeover-with-too-few-nodes.txt",
              "PreVote.java",
              "&& (!isTakeover() || electorate.canTakeOver())",
              ""),
          Mutant.of(
              "a leader serves before its policy is committed",
              "uncommitted-minimum.txt",
              "Leader.java",
              "&& minimum.allowsServing()",
              ""),
          Mutant.of(
              "a leader without the cluster time ignores that of its peers",
              "restarted-leader-clock.txt",
              "ClusterClock.java",
              "if (!certain) { syncToLeader(",
              "if (clusterMillis == 0) { syncToLeader("),
          Mutant.of(
              "smaller quorums are accepted while the minimum rises",
              "story.MinimumRaiseTest#higherMinimumAppliesToWritesBeforeItsPolicyIsIssued",
              "MinimumQuorum.java",
              "return raise == null ? ceiling : Math.max(ceiling, raise.minimum());",
              "return ceiling;"),
          Mutant.of(
              "a raise of the minimum does not outwait the earlier read leases",
              "story.MinimumRaiseTest#higherMinimumIsIssuedOnlyOnceMoreFollowersOutlastTheEarlierReadLease",
              "MinimumQuorum.java",
              "&& followers.readLeaseUntilNanos(readLeaseQuorum()) >= current.readLeaseUntilNanos()",
              ""),
          Mutant.of(
              "a late vote request lets a wiped node enter the first epoch",
              "story.LateFoundingVoteTest#wipedNodeStillWaitsUntilItsForgottenVotesHaveExpired",
              "Follower.java",
              "&& heartbeat.process().equals(process) && heartbeat.progress()",
              "&& heartbeat.progress()"),
          Mutant.of(
              "a founder names a wiped node before it may enter",
              "story.LateFoundingVoteTest#wipedNodeStillWaitsUntilItsForgottenVotesHaveExpired",
              "Replicator.java",
              "couldEnterAtOnce && !settings.containsDataOf(process) ? ProcessIdentity.NONE : process;",
              "process;"),
          Mutant.of(
              "an acknowledgement of a dead incarnation counts",
              "late-acknowledgement.txt",
              "Replicator.java",
              "if (follower.isRetired(reply.process())) { return false;",
              "if (follower.isRetired(reply.process())) { return reply.verdict() == Reply.Verdict.ACCEPTED;"),
          Mutant.of(
              "receipts that have expired return at a restart",
              "FullFollowerTest#recoveryDropsTheReceiptsThatHadExpiredAndNoOthers",
              "StateReplay.java",
              "new ReceiptTimes(receipts, limits.receiptMillis(), 0).forget(0);",
              ""),
          Mutant.of(
              "a partial snapshot of another attempt is resumed",
              "SnapshotUnderWritesTest#snapshotDoesNotContinueTheChunksOfAnEarlierAttempt",
              "CatchUp.java",
              "\n        || reply.install().attempt() != snapshot.head().attempt()",
              ""),
          Mutant.of(
              "acknowledgements of pending writes outlive a reset",
              "RestartedFollowerTest#acknowledgementOfTheOldProcessDoesNotConfirmAWrite",
              "Replicator.java",
              "writes.withdraw(follower.index);",
              ""),
          Mutant.of(
              "a leader that may be replaced refuses a last attempt",
              "story.LastAttemptTest#leaderWithoutItsReadLeaseDoesNotReportAnotherWaitersTurn",
              "Dispatcher.java",
              "claimed != null && !leader.contact().holdsReadLease(nowNanos)",
              "nowNanos < 0"),
          Mutant.of(
              "a policy is committed before the leader has persisted it",
              "story.MinimumLoweringTest#lowerMinimumAppliesOnlyOnceTheLeaderHasPersistedIt",
              "MinimumQuorum.java",
              "&& progress.isPersisted(issuedPosition)",
              ""),
          Mutant.of(
              "waiters take the whole budget",
              "queue.WriteQueueTest#waitersThatFillTheirShareOfTheHeapDoNotKeepTheReleaseOut",
              "RequestBudget.java",
              "Math.min(used(Account.WAITING), waitingShare)",
              "used(Account.WAITING)"),
          Mutant.of(
              "a succession wakes all waiters",
              "queue.WaiterCostTest#successionScansNoWaitersWithDifferentConditions",
              "Requirement.java",
              "noneMatch.any() ? Kind.ABSENT : Kind.CHANGED",
              "Kind.CHANGED"),
          Mutant.of(
              "a write wakes all waiters for a value",
              "queue.WaiterCostTest#successionScansNoWaitersForOtherValues",
              "Requirement.java",
              "Trigger.value(key, value)",
              "Trigger.of(Kind.CHANGED, key)"),
          Mutant.of(
              "a write wakes all waiters for a later revision",
              "queue.WaiterCostTest#successionScansNoWaitersForLaterRevisions",
              "Requirement.java",
              "Trigger.reached(key, revision)",
              "Trigger.of(Kind.CHANGED, key)"),
          Mutant.of(
              "all waiters for two locks move from one to the other",
              "queue.WaiterCostTest#writesScanNoWaitersForLocksThatAreNeverFreeTogether",
              "WaitLines.java",
              "unmet.isState() ? blockersWith(line, unmet) : List.of()",
              "List.of()"),
          Mutant.of(
              "waiters are found by hash codes that clients choose",
              "queue.WaiterCostTest#waiterIsComparedWithFewOthersAlthoughTheirHashCodesCollide",
              "WaitLines.java",
              "new TreeMap<>(new ListOrder<>(Requirement.ORDER))",
              "new HashMap<>()"),
          Mutant.of(
              "an abandoned lock is revoked with a quorum that is lost",
              "queue.WriteQueueTest#abandonedLockIsReleasedAlthoughItsQuorumIsLost",
              "WriteQueue.java",
              "Math.min(requested, leader.minimum().reachableQuorum(requested))",
              "requested"),
          Mutant.of(
              "held writes leave in the order of their quorums",
              "flow.OverloadTest#writesThatWaitedForTheLeaderKeepTheirOrderWhateverTheirQuorums",
              "HeldWrites.java",
              "first.arrival < oldest.arrival",
              "first.arrival > oldest.arrival"),
          Mutant.of(
              "a switchover waits for a slow follower without limit",
              "write.StuckWriteTest#switchoverWaitsAtMostALinkTimeoutForAWriteToASlowFollower",
              "Switchover.java",
              "Math.min(limits.linkTimeoutNanos(), halfNanos)",
              "halfNanos"),
          Mutant.of(
              "a handover waits for a quorum that cannot come",
              "write.StuckWriteTest#onlyWritesThatStreamingFollowersWillConfirmDelayAHandover",
              "Confirmer.java",
              "write.hasQuorumWith(streaming) && isAwaited(write)",
              "isAwaited(write)"),
          Mutant.of(
              "responses fill the table during a catch-up",
              "write.StuckWriteTest#responsesThatWaitForACatchUpKeepNoOtherWriteOut",
              "StuckWriteReleaser.java",
              "crowded ||",
              ""),
          Mutant.of(
              "a write that has timed out waits for a catch-up",
              "write.StuckWriteTest#writeThatHasTimedOutDuringACatchUpHoldsUpNoWatch",
              "StuckWriteReleaser.java",
              "|| !confirmer.isAwaited(write)",
              ""),
          Mutant.of(
              "a write holds up a refusal during a catch-up",
              "write.StuckWriteTest#writeThatWaitsForACatchUpHoldsUpNoRefusal",
              "StuckWriteReleaser.java",
              "responses.isAwaited(new Evidence.Visible(mutation.key())) ||",
              ""),
          Mutant.of(
              "a transaction holds up others during a catch-up",
              "write.StuckWriteTest#transactionsThatWaitForACatchUpHoldUpNoOtherWrite",
              "StuckWriteReleaser.java",
              "return order.isBlocking(write) ||",
              "return"),
          Mutant.of(
              "a follower that is catching up counts as lost",
              "write.StuckWriteTest#writeWaitsForAFollowerThatIsCatchingUp",
              "StuckWriteReleaser.java",
              "long reachable = followers.connectedMask(nowNanos);",
              "long reachable = streaming;"),
          Mutant.of(
              "transaction: a blocked write is forgotten",
              "stuck-transaction.txt",
              "VisibilityOrder.java",
              "unblocked.addAll(waiting);",
              ""),
          Mutant.of(
              "a renewal waits for a reserved place",
              "queue.WriteQueueTest#renewalPassesAReservedPlaceThatChecksItsKey",
              "QueuedWrite.java",
              "!change.isRenewal()",
              "true"),
          Mutant.of(
              "pipelined writes pass one that waits for its turn",
              "queue.WriteQueueTest#writeThatWaitsForItsTurnHoldsUpOnlyItsOwnConnection",
              "QueuedWrite.java",
              "connection != 0",
              "connection < 0"),
          Mutant.of(
              "a slow streaming follower holds up others without limit",
              "write.StuckWriteTest#transactionThatWaitsForASlowStreamingFollowerHoldsUpAWriteForOneLinkTimeout",
              "StuckWriteReleaser.java",
              "&& !isOld(pending.oldest())",
              ""),
          Mutant.of(
              "lag: a follower recovers at the threshold at which it began to lag",
              "LaggingFollowerTest#followerJustBelowTheThresholdHasNotRecovered",
              "LagDetector.java",
              "follower.lagging ? dueForRecovery : due",
              "due"),
          Mutant.of(
              "lag: the injected delay counts",
              "LaggingFollowerTest#delayThatIsInjectedOnAllLinksIsNoLag",
              "LagDetector.java",
              "+ DELAYS_PER_WRITE * delayNanos",
              ""),
          Mutant.of(
              "lag: a pause of the leader counts",
              "LaggingFollowerTest#pauseOfTheLeaderIsNoLag",
              "Followers.java",
              "lag.onPaused(pausedNanos);",
              ""),
          Mutant.of(
              "the state of voters in other epochs is merged",
              "election.StatePullTest#writesThatOnlyAnEarlierEpochHasAreNotMerged",
              "StatePull.java",
              "if (vote.leadership().equals(state.epochState().leadership())) {",
              "if (vote.hasIntactData()) {"),
          Mutant.of(
              "the candidate pulls the state of the first voter",
              "election.StatePullTest#candidatePullsFromTheLatestEpochWhicheverVoterHasIt",
              "StatePull.java",
              "|| isFurther(vote, best.leadership(), best.appliedVersion())) {",
              ") {"),
          Mutant.of(
              "the history survives the loss of the state",
              "SnapshotAtomicityTest#nodeThatLostItsStateAbandonsItsEpoch",
              "NodeState.java",
              "    history.dropAllAhead();\n    history.restart(epochState.leadership().epoch(), 0);\n",
              ""),
          Mutant.of(
              "leased keys that are inherited without a lease stay",
              "OrphanedKeysTest#newLeaderDeletesKeysWithoutALease",
              "Expirer.java",
              "deleteOrphans(nowNanos);",
              ""),
          Mutant.of(
              "transaction: a snapshot has a write without its source",
              "SnapshotUnderWritesTest#snapshotWithATransactionAlsoHasWhatThatRead",
              "Replicator.java",
              "follower.onRead(reads);",
              ""),
          Mutant.of(
              "the history of a restarted node has no gaps",
              "SnapshotBeyondItsVersionTest#historyHasAGapAfterARestartFromACheckpoint",
              "NodeState.java",
              "history.markGap(lastVersion);",
              ""),
          Mutant.of(
              "a heartbeat for an earlier process marks a follower as caught up",
              "stale-read.txt",
              "Follower.java",
              "caughtUpVersion == UNKNOWN && heartbeat.process().equals(process)",
              "caughtUpVersion == UNKNOWN"),
          Mutant.of(
              "a retry of a write that missed its quorum is confirmed by one follower too few",
              "retried-write.txt",
              "Retries.java",
              "original.revision(), original.attributes().required());",
              "original.revision(), original.attributes().required() - 1);"),
          Mutant.of(
              "a retry counts the former leader as its own follower",
              "retry-without-a-copy.txt",
              "QuorumTracker.java",
              "&& voter.follower() != formerLeader",
              ""),
          Mutant.of(
              "the acknowledgement of a removed follower is forgotten",
              "retry-after-removal.txt",
              "QuorumTracker.java",
              "state.descendsFrom(other.leadership())",
              "other.isEmpty()"),
          Mutant.of(
              "a follower merges data of another leadership",
              "follower.LostElectionTest#nodeWithDataDoesNotFollowANewerLeaderThatWasNotElected",
              "Follower.java",
              "(newer && (heartbeat.elected() || state.isEmpty()))",
              "newer"),
          Mutant.of(
              "an election without progress never times out",
              "election.ElectionTest#candidateGivesUpWhileAnUnreachableLeaderHoldsTooManyReadLeases",
              "Election.java",
              "nowNanos - progressNanos > timeoutNanos",
              "nowNanos < 0"),
          Mutant.of(
              "a lease starts at the response, not at the request",
              "slow-heartbeat-response.txt",
              "FollowerHeartbeats.java",
              "sentNanos + requestedReadLeaseNanos",
              "lastContactNanos + requestedReadLeaseNanos"),
          Mutant.of(
              "a lease has no margin for clock drift",
              "state.ReadLeasePromiseTest#followerDoesNotVoteBeforeItsReadLeaseExpires",
              "ReadLeasePromise.java",
              "return readLeaseNanos + readLeaseNanos / DRIFT_DIVISOR;",
              "return readLeaseNanos;"),
          Mutant.of(
              "snapshot entries beyond its version do not raise the last version",
              "SnapshotBeyondItsVersionTest#versionOfTheWriteIsNotUsedAgain",
              "IncomingSnapshot.java",
              "state.advanceLastVersion(arriving.newestReceived()); if (head.isFull()) {",
              "    if (head.isFull()) {"),
          Mutant.of(
              "a leader admits a wiped follower although another may lead",
              "forgotten-vote.txt",
              "Replicator.java",
              "return !settings.elected()",
              "return sinceNanos != 0 || !settings.elected()"),
          Mutant.of(
              "every leader after a forced one admits a wiped follower at once",
              "forgotten-vote-after-force.txt",
              "Replicator.java",
              "|| lacksQuorumSinceForced",
              "|| settings.unclean()"),
          Mutant.of(
              "a forced leader admits a wiped follower at once for as long as it leads",
              "forced-promotion-ends.txt",
              "Replicator.java",
              "|| lacksQuorumSinceForced",
              "|| settings.forced()"),
          Mutant.of(
              "a forced leader admits no wiped follower",
              "forced-leader-refills-later-nodes.txt",
              "Replicator.java",
              "|| lacksQuorumSinceForced",
              ""),
          Mutant.of(
              "a write that needs a lost zone is never stuck",
              "write-for-a-lost-zone.txt",
              "StuckWriteReleaser.java",
              "if (write.hasQuorumWith(streaming)) {",
              "if (write.requiredZones() > 1) { return false; } else if (write.hasQuorumWith(streaming)) {"),
          Mutant.of(
              "a stuck write is visible only after its timeout",
              "write.StuckWriteTest#writeBecomesVisibleOnceItsFollowerIsLostAndGetsNoSuccess",
              "StuckWriteReleaser.java",
              "return !write.hasQuorumWith(reachable) || !confirmer.isAwaited(write) || urgent || holdsUp(write);",
              "return !confirmer.isAwaited(write);"),
          Mutant.of(
              "lag: a write that needs a lagging follower holds up watches",
              "LaggingFollowerTest#defaultWriteHoldsUpNoWatchOnceTheLagIsNoticed",
              "StuckWriteReleaser.java",
              "crowded || holdsUpWatches;",
              "crowded;"),
          Mutant.of(
              "a large quorum delays a default write",
              "write.LargeQuorumTest#listDelaysNoWriteAndKeepsItsOrder",
              "DefaultWritePriority.java",
              "inTheWay.add(blocker);",
              ""),
          Mutant.of(
              "a large quorum delays a default write through another",
              "write.LargeQuorumTest#chainOfBatchesDelaysNoWrite",
              "DefaultWritePriority.java",
              "(write.delaysDefaultWrite || !exceedsDefault(write))",
              "!exceedsDefault(write)"),
          Mutant.of(
              "a large quorum delays a refusal",
              "write.LargeQuorumTest#writeDelaysNoRefusal",
              "Proposer.java",
              "confirmer.hurry(awaited);",
              ""),
          Mutant.of(
              "a large quorum delays watches",
              "write.LargeQuorumTest#writeDelaysWatchesUntilTheNextTick",
              "StuckWriteReleaser.java",
              "hurryOvertaken(); long streaming",
              "long streaming"),
          Mutant.of(
              "large quorums keep a default write out",
              "write.LargeQuorumTest#fullTableOfResponsesKeepsNoDefaultWriteOut",
              "Proposer.java",
              "releaser.makeCapacity();",
              ""),
          Mutant.of(
              "a distant zone delays a default write",
              "distant-zone.txt",
              "DefaultQuorum.java",
              "|| zones > state.zoneSettings().writeZones()",
              ""),
          Mutant.of(
              "a stuck write reaches its zones without its source",
              "stuck-write-keeps-its-source.txt",
              "Confirmer.java",
              "writes.barriers().onStuck(write);",
              ""),
          Mutant.of(
              "a burst is not throttled",
              "flow.BackPressureTest#burstFollowsThePaceOfANarrowLink",
              "BackPressure.java",
              "writeClass.isForLocks()",
              "writeClass != null"),
          Mutant.of(
              "a burst waits for lost followers",
              "flow.BackPressureTest#nothingWaitsOnceTheFollowersAreLost",
              "BackPressure.java",
              "&& isWorthWaiting(Followers.NO_TIMEOUT, nowNanos)",
              ""),
          Mutant.of(
              "a wide link takes no more than a narrow one",
              "flow.BackPressureTest#wideLinkTakesMoreWithEachRoundTrip",
              "ReplicationPace.java",
              "bytes <= capacityBytes",
              "bytes <= 0"),
          Mutant.of(
              "a lost disk takes back the commit of a membership",
              "disk-lost-after-a-removal.txt",
              "Replicator.java",
              "membershipWasCommitted || followers.isMembershipCommitted();",
              "followers.isMembershipCommitted();"),
          Mutant.of(
              "a write passes a throttled one of its connection",
              "flow.BackPressureTest#laterWriteOfTheSameConnectionKeepsItsPlace",
              "ThrottledWrites.java",
              "newestByConnection.containsKey(connection)",
              "connection < 0"),
          Mutant.of(
              "overload: a write is shed although no later one has more time",
              "flow.OverloadTest#burstThatOnlyJustFitsItsTimeoutIsConfirmed",
              "Shedding.java",
              "&& spareNanos >= 0",
              ""),
          Mutant.of(
              "overload: a follower that is late is lost",
              "flow.OverloadTest#writeWaitsForALateFollowerIfItsTimeoutAllows",
              "LagDetector.java",
              "&& follower.meter().sinceProgressNanos() > limitNanos",
              ""),
          Mutant.of(
              "overload: a request that keeps failing is progress",
              "flow.OverloadTest#arrivingRequestIsProgressUnlessTheLinkKeepsFailing",
              "Replicator.java",
              "follower.health.meter().onLinkFailed();",
              ""),
          Mutant.of(
              "overload: smaller quorums get no share",
              "flow.OverloadTest#lateFollowerCatchesUpWhileSmallerQuorumsGoOn",
              "BackPressure.java",
              "able |= pace.withShareLeftMask(Quorums.SMALLER);",
              ""),
          Mutant.of(
              "overload: all larger quorums wait in one class",
              "flow.SeveralQuorumsTest#otherQuorumsShareTheirPartOfTheQueueEqually",
              "BackPressure.java",
              "Math.min(request.writeQuorum(), impossible)",
              "0"),
          Mutant.of(
              "overload: other quorums keep the memory of default writes",
              "flow.SeveralQuorumsTest#defaultWritesEvictTheNewestWritesOfAnotherQuorum",
              "ThrottledWrites.java",
              "victim = newest;",
              ""),
          Mutant.of(
              "overload: idle time forgets what a link has delivered",
              "flow.IdleLinkTest#burstThatTheLinkHasDeliveredLeavesAtOnce",
              "ReplicationPace.java",
              "window.proven.bytes()",
              "0"),
          Mutant.of(
              "overload: a link that has become narrow keeps its proof",
              "flow.IdleLinkTest#linkThatHasBecomeNarrowGetsOneBurst",
              "ProvenCapacity.java",
              "bytes = 0; lateUntilNanos =",
              "lateUntilNanos ="),
          Mutant.of(
              "overload: a full link that is free for a moment gets a burst",
              "flow.IdleLinkTest#fullLinkThatIsFreeForAMomentGetsNoBurst",
              "BandwidthEstimate.java",
              "nowNanos < fullUntilNanos",
              "false"),
          Mutant.of(
              "overload: a smaller quorum floods its links while the default quorum is lost",
              "flow.BackPressureTest#smallerQuorumKeepsThePaceOfItsOwnFollowersWhileTheDefaultIsLost",
              "BackPressure.java",
              "if (!writeClass.hasOtherQuorum())",
              "if (writeClass.kind() != WriteClass.Kind.LARGER_QUORUM)"),
          Mutant.of(
              "overload: writes that a heartbeat reports earn no share",
              "flow.OverloadTest#writesThatOnlyAHeartbeatReportsEarnAShare",
              "CatchUp.java",
              "follower.health.meter().onWritesAcknowledged(bytesBetween(before, sent));",
              ""),
          Mutant.of(
              "overload: one class takes all turns",
              "flow.ThrottledWritesTest#classesGetEqualBytesAndSaveUpNoTurns",
              "ThrottledWrites.java",
              "queue.servedBytes += bytes;",
              ""),
          Mutant.of(
              "empty nodes found a cluster before an existing one can contact them",
              "first-nodes-wiped.txt",
              "Eligibility.java",
              "peer.reachableNanos >= waitNanos",
              "true"),
          Mutant.of(
              "an empty candidate ignores the cluster that contacts it",
              "first-nodes-wiped.txt",
              "Eligibility.java",
              "conflict = electorate.foundingConflict(nowNanos)",
              "conflict = null"),
          Mutant.of(
              "an empty voter ignores the cluster that contacts it",
              "first-nodes-wiped.txt",
              "ClusterIdGuard.java",
              "stored.existingCluster().conflictWith(theirs, nowNanos)",
              "null"),
          Mutant.of(
              "a forced promotion ignores an interrupted install",
              "story.StateTransferTest#forcedPromotionPullsFromAVoterThatIsNotIntact",
              "Election.java",
              "collector.incompleteVoters(nowNanos)",
              "List.of()"),
          Mutant.of(
              "a node that leaves its epoch forgets what it has applied",
              "story.StateTransferTest#forcedPromotionPullsFromAVoterThatIsNotIntact",
              "NodeState.java",
              "if (evicted) { long last",
              "if (!intact) { long last"),
          Mutant.of(
              "a snapshot from a voter leaves a gap although its writes follow",
              "story.StateTransferTest#watchResumesIfTheCandidateHasMissedAnEpoch",
              "StatePull.java",
              "state.incoming().onNewerWritesReceived();",
              ""),
          Mutant.of(
              "a leader hands over although too few followers have space",
              "full-disk-of-the-leader.txt",
              "Handover.java",
              "&& targets.count(follower -> true, nowNanos) > followersNeeded(leader)",
              ""),
          Mutant.of(
              "a leader hands over although too few followers are faster",
              "all-disks-are-slow.txt",
              "Handover.java",
              "if (!wouldHelp(reason, leader, nowNanos)) {",
              "if (false) {"),
          Mutant.of(
              "a follower with a slow disk does not reply to heartbeats",
              "all-disks-are-slow.txt",
              "ProgressReplies.java",
              "substitute == null",
              "true"),
          Mutant.of(
              "a leader ignores the speed of its followers' disks",
              "all-disks-are-slow.txt",
              "FollowerHealth.java",
              "diskSpeed = machine.diskSpeed();",
              ""),
          Mutant.of(
              "an idle slow disk is not probed",
              "slow-disk-of-the-leader.txt",
              "Node.java",
              "diskMonitor.probeIfDue(nowNanos);",
              ""),
          Mutant.of(
              "a switchover goes to a slow disk",
              "slow-disk-of-the-leader.txt",
              "Switchover.java",
              "&& !hasWorseDisk(leader, current.to())",
              ""),
          Mutant.of(
              "a slow disk does not change a candidate's turn",
              "slow-candidate.txt",
              "Electorate.java",
              "ownDiskStaysSlow.getAsBoolean()",
              "false"),
          Mutant.of(
              "an old leader does not step down",
              "old-leader.txt",
              "RoleManager.java",
              "leader.settings().elected() && leader.replicator().newerLeadership() != null",
              "nowNanos < 0"),
          Mutant.of(
              "the remains of an abandoned snapshot are mixed with the next one",
              "SnapshotAtomicityTest#pulledStateReplacesRemainsOfAnInPlaceSnapshot",
              "NodeState.java",
              "        leaveEpoch();\n",
              ""),
          Mutant.of(
              "a voter omits the writes beyond its gap",
              "story.StateTransferTest#watchResumesOnEveryNodeWithTheWritesBeyondAGap",
              "SnapshotReader.java",
              "|| beyondGap.hasNext()",
              ""),
          Mutant.of(
              "grace runs out in an outage that the leader has not noticed",
              "GracePeriodTest#valueOutlastsAPauseOfTheLeader",
              "OutageHistory.java",
              "<= Math.min(timeMillis, writableMillis)",
              "<= timeMillis"),
          new Mutant(
              "grace ignores that followers do not reply",
              "GracePeriodTest#renewalEndsTheExtension",
              List.of(
                  new Mutant.Edit(
                      "OutageDetector.java", "if (persisted && replied) {", "if (persisted) {"),
                  new Mutant.Edit(
                      "Followers.java",
                      "hasRespondedSince(follower.index, sinceNanos) && follower.reached()",
                      "follower.reached()"))),
          Mutant.of(
              "grace ends at the second outage",
              "GracePeriodTest#fifthOutageExtendsOnlyValuesThatWereWrittenAgain",
              "OutageLog.java",
              "MAX_EXTENSIONS = 4;",
              "MAX_EXTENSIONS = 1;"),
          Mutant.of(
              "a tombstone is collected while an older write of its key is pending",
              "story.PendingWriteBeforeDeleteTest#tombstoneStaysUntilTheOlderWriteIsConfirmed",
              "Retention.java",
              "\n        && !writes.pending().hasOlder(delete.key(), delete.version())",
              ""),
          Mutant.of(
              "an expiry waits for failed followers",
              "expiry-without-a-follower.txt",
              "MinimumQuorum.java",
              "Math.min(wanted, followers.streaming());",
              "wanted;"),
          Mutant.of(
              "leased keys are deleted without the write that attached them",
              "lease-ends-before-its-key-arrives.txt",
              "Leases.java",
              "Operation.Basic.UPDATE",
              "Operation.Basic.WRITE"),
          Mutant.of(
              "a leader with a full disk hands over to a full follower",
              "nearly-full-disks.txt",
              "Handover.java",
              "hasSpace.and(suitable)",
              "suitable"),
          Mutant.of(
              "a leader that differs decides conditions before it hands over",
              "DivergedNodeTest#divergedLeaderDecidesNoWriteWhileASoundNodeCanLead",
              "LeaderAvailability.java",
              "slot.isOccupied() || isFenced()",
              "slot.isOccupied()"),
          Mutant.of(
              "a leader that differs stays for its faster disk",
              "DivergedNodeTest#slowDiskIsBetterThanWrongData",
              "Switchover.java",
              "&& !state.isDiverged()",
              ""),
          Mutant.of(
              "failed hand-overs are repeated at the same pace",
              "DivergedNodeTest#eachFailedAttemptDoublesThePause",
              "HandoverPause.java",
              "attempts++;",
              ""),
          Mutant.of(
              "a switchover waits for a close target although all followers lag",
              "membership.SwitchoverTest#writesAreHeldForTheWholeCatchUpIfAllFollowersLag",
              "Switchover.java",
              "allLagged |= allLag",
              "allLagged = allLag"),
          Mutant.of(
              "a saturated disk counts as slow",
              "health.DiskMonitorTest#saturatedDiskDoesNotStaySlow",
              "DiskMonitor.java",
              "currentWaitNanos - explainedNanos",
              "currentWaitNanos"),
          Mutant.of(
              "grace ignores a full disk",
              "story.ExpiryOnAFullDiskTest#outageBeginsAtOnce",
              "OutageDetector.java",
              "|| isDiskFull()",
              ""),
          Mutant.of(
              "a node that voted for the loser never follows the winner",
              "follower.LostElectionTest#nodeFollowsTheWinnerOfThatEpoch",
              "Follower.java",
              "boolean won =\n",
              "boolean won =\n          epoch < 0 &&\n"),
          Mutant.of(
              "a learner votes",
              "story.LearnerVoteTest#oneVoterAndTheLearnerElectNobody",
              "Electorate.java",
              List.of(
                  "nodes += JointConfig.contains(voters, members.nodeOf(peer.index)) ? 1 : 0;",
                  "nodes += voters != 0 ? 1 : 0;",
                  "&& isVoter(peer) && reply.hasIntactData() && filter",
                  "&& reply.hasIntactData() && filter")),
          Mutant.of(
              "transaction: the sums are not replicated",
              "data.ReceiptCodecTest#sumsSkippedItemsAndDigestsAreToldApart",
              "ReceiptCodec.java",
              "Arrays.setAll(sums, i -> in.getLong(from + Long.BYTES * i));",
              "Arrays.fill(sums, 0L);"),
          Mutant.of(
              "a follower ignores its leader's time",
              "restarted-leader-clock.txt",
              "PeerMessages.java",
              "failStop.run(() -> clock.syncToLeader(clusterMillis, nowNanos));",
              ""),
          Mutant.of(
              "only the state of the most up-to-date voter is merged",
              "story.StateTransferTest#watchResumesOnEveryNodeWithTheWritesBeyondAGap",
              "StatePull.java",
              "if (vote.lastVersion() > through) {",
              "if (vote.lastVersion() < 0) {"),
          Mutant.of(
              "a late chunk of an old snapshot is accepted",
              "SnapshotAtomicityTest#followerRejectsASnapshotOlderThanItsState",
              "Follower.java",
              "entered && head.version() <= state.applied().through();",
              "entered && head.version() < 0;"),
          Mutant.of(
              "a snapshot contains a receipt without its write",
              "SnapshotAtomicityTest#readerSendsAWriteTogetherWithItsReceipt",
              "SnapshotReader.java",
              "write.size() == 1 && !hasOpaqueKey(write.get(0));",
              "write.size() == 1;"),
          Mutant.of(
              "a replaced sequenced receipt is presumed covered",
              "store.ClientSlotsTest#writeStaysCoveredIfItsSlotRestartsAtALowerNumber",
              "ClientSlots.java",
              "held.number() > number ||",
              ""),
          Mutant.of(
              "a snapshot contains a sequenced receipt without its write",
              "SnapshotAtomicityTest#readerSendsTheLastWriteOfASlotWithoutTrackingTheOthers",
              "SnapshotReader.java",
              "copy(scanVersion)",
              "copy(Long.MAX_VALUE)"),
          Mutant.of(
              "the commit point ignores the leader's log",
              "story.RollbackTest#failoverDropsAWriteWithoutQuorumSilentlyThoughAFollowerHasSeenItConfirmed",
              "CommitTracker.java",
              "Math.min(held, persistedVersion)",
              "held"),
          Mutant.of(
              "a late sequenced receipt is presumed covered",
              "store.ClientSlotsTest#writeStaysCoveredIfItsSlotRestartsAtALowerNumber",
              "ClientSlots.java",
              "number > held.number() ||",
              ""),
          Mutant.of(
              "a second snapshot hides the first one's entries beyond its version",
              "SnapshotBeyondItsVersionTest#historyHasAGapAfterPullingOlderWritesFromAVoter",
              "IncomingSnapshot.java",
              "entering ? 0 : receivedThrough;",
              "0;"));

  private final MutantCompiler compiler = new MutantCompiler("core");

  @Test
  void allApplyToTheSources() {
    assertThat(MUTANTS).allSatisfy(compiler::editedSources);
  }

  @TestFactory
  @EnabledIfSystemProperty(
      named = "quorate.mutant",
      matches = "all",
      disabledReason = "compiles a hundred mutants")
  Stream<DynamicTest> eachFailsItsTest() {
    return MUTANTS.stream()
        .map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> assertCaught(mutant)));
  }

  private void assertCaught(Mutant mutant) throws ReflectiveOperationException {
    ClassLoader mutated = compiler.load(mutant);
    String[] test = mutant.caughtBy().split("#", 2);
    if (test.length == 1) {
      Method replay =
          mutated.loadClass(CORE + "story.StoriesTest").getDeclaredMethod("replay", String.class);
      replay.setAccessible(true);
      replay.invoke(null, UNAFFECTED_STORY);
      assertThatThrownBy(() -> replay.invoke(null, test[0]))
          .hasCauseInstanceOf(AssertionError.class);
    } else {
      assertThat(failedAssertions(selectMethod(mutated.loadClass(CORE + test[0]), test[1])))
          .containsExactly(test[1] + "()");
    }
  }

  /** Runs the tests, and returns the names of those in which an assertion failed. */
  private static List<String> failedAssertions(DiscoverySelector tests) {
    var results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), results);
    return results.getSummary().getFailures().stream()
        .filter(failure -> failure.getException() instanceof AssertionError)
        .map(failure -> failure.getTestIdentifier().getDisplayName())
        .toList();
  }
}
