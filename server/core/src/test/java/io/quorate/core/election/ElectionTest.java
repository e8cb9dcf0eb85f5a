package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.LimitedDisk;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.ReadLeasePromise;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.ElectionCause;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a candidate proceeds to the vote, and when it gives up without side effects. */
final class ElectionTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long TIMEOUT_NANOS = 1_000;
  private static final long READ_LEASE_NANOS = 2_000;
  private static final Leadership HELD = new Leadership(1, 11);
  private static final LeaderLimits LIMITS =
      new TestLimits().linkTimeoutNanos(TIMEOUT_NANOS).heartbeatNanos(10, 10).make();

  private final NodeState state = new NodeState(1 << 20);
  private final Follower self =
      new Follower(
          new ProcessIdentity(1, 1),
          state,
          MIN_WRITE_QUORUM,
          READ_LEASE_NANOS,
          READ_LEASE_NANOS,
          0);
  private final SentRequests sent = new SentRequests();

  /** A candidate among three nodes, which needs two votes. */
  private Election election(boolean force) {
    return election(ElectionCause.PROMOTION_OR_TRANSFER, force);
  }

  private Election election(ElectionCause cause, boolean force) {
    state.enterEpoch(new EpochState(HELD, 0, false, false, List.of()));
    return start(cause, force);
  }

  private Election start(ElectionCause cause, boolean force) {
    return new Election(
        new ElectionSettings(
            cause,
            force,
            Leadership.NONE,
            22,
            true,
            MIN_WRITE_QUORUM,
            READ_LEASE_NANOS,
            AvailabilitySettings.FIXED),
        state,
        self,
        new PersistenceWaits(Disk.NONE),
        new Membership(List.of("http://a", "http://b", "http://c"), 0, 1, 0, 0),
        LIMITS,
        sent,
        new RequestNumbers(),
        0);
  }

  private static HeartbeatReply reply(
      int peer, Leadership votedFor, long version, long readLeaseLeftNanos) {
    return Cores.accepted(new ProcessIdentity(10 + peer, 1), HELD, votedFor, version)
        .boundFor(readLeaseLeftNanos);
  }

  private void replyToPreVote(Election election, int peer, long readLeaseLeftNanos, long nowNanos) {
    election.onPreVoteReply(
        peer, sent.latest(peer), reply(peer, HELD, 5, readLeaseLeftNanos), nowNanos);
  }

  /** Both peers report an unexpired read lease. */
  private void bothReportReadLeases(Election election, long nowNanos) {
    replyToPreVote(election, 0, 500, nowNanos);
    replyToPreVote(election, 1, 500, nowNanos);
  }

  @Test
  void candidateGivesUpWhileAnUnreachableLeaderHoldsTooManyReadLeases() {
    Election election = election(false);
    election.tick(0);
    bothReportReadLeases(election, 1);
    long timeoutNanos = 3 * TIMEOUT_NANOS + READ_LEASE_NANOS + READ_LEASE_NANOS / 20;
    for (long now = 10; now <= timeoutNanos; now += 10) {
      repeatPreVote(election, now);
      assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    }
    election.tick(timeoutNanos + 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
    assertThat(election.reason())
        .isEqualTo("a leader that does not respond still holds a lease from b, c");
    assertThat(state.votedFor()).isEqualTo(HELD);
    assertThat(sent.voteRequests).isZero();
  }

  private void repeatPreVote(Election election, long nowNanos) {
    election.tick(nowNanos);
    bothReportReadLeases(election, nowNanos);
  }

  @Test
  void lastLeaderWaitsUntilReadLeasesGivenToItExpire() {
    Election election = election(ElectionCause.REELECTION, false);
    election.tick(0);
    bothReportReadLeases(election, 1);
    for (long now = 10; now < 50 * TIMEOUT_NANOS; now += 10) {
      repeatPreVote(election, now);
    }
    assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    assertThat(election.reason()).isEqualTo("the leases from b, c have not expired");
  }

  @Test
  void candidateIgnoresReadLeasesWhenTheirLeaderRespondsAndRequestsItsVoteFirst() {
    Election election = election(false);
    election.tick(0);
    replyToPreVote(election, 0, 500, 1);
    election.onPreVoteReply(1, sent.latest(1), reply(1, HELD, 5, 0).as(Reply.Role.LEADER), 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(sent.voteRequests).isEqualTo(1);
    assertThat(state.votedFor()).isEqualTo(HELD);
  }

  @Test
  void peerWithACopyOfTheCandidatesDiskIsNotASecondVoter() {
    Election election = election(false);
    election.tick(0);
    HeartbeatReply ofClone = Cores.accepted(new ProcessIdentity(1, 2), HELD, HELD, 5);

    election.onPreVoteReply(0, sent.latest(0), ofClone, 1);
    assertThat(election.stage()).isNotEqualTo(Election.Stage.VOTING);
    assertThat(sent.voteRequests).isZero();
  }

  @Test
  void replyFromAnotherLeaderDoesNotOverrideReadLeases() {
    Election election = election(false);
    election.tick(0);
    HeartbeatReply ofAnother = reply(0, new Leadership(4, 44), 5, 500);
    HeartbeatReply lostItsData =
        new HeartbeatReply(
            Reply.Verdict.ACCEPTED,
            Reply.Role.LEADER,
            new Responder(
                new ProcessIdentity(11, 1),
                new Holdings(HELD, 5, 5, /* intact= */ false, Holdings.Install.NONE),
                HELD,
                0));
    election.onPreVoteReply(0, sent.latest(0), ofAnother, 1);
    election.onPreVoteReply(1, sent.latest(1), lostItsData, 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);
  }

  @Test
  void candidateProceedsOnceEnoughReadLeasesHaveExpired() {
    Election election = election(false);
    election.tick(0);
    bothReportReadLeases(election, 1);
    election.tick(20);
    replyToPreVote(election, 0, 0, 20);
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(state.votedFor().epoch()).isEqualTo(2);
  }

  @Test
  void emptyNodeReportsLostDataOnlyOnceAnotherHasSome() {
    Election election = start(ElectionCause.REELECTION, false);
    election.tick(0);
    assertThat(election.isFounding()).isTrue();
    assertThat(election.reason()).endsWith("waiting for b, c").doesNotContain("lost");

    replyToPreVote(election, 0, 0, 1);
    assertThat(election.isFounding()).isFalse();
    assertThat(election.reason()).contains("this node has lost its data");
  }

  @Test
  void emptyCandidateWaitsUntilAVoteThatItMayHaveForgottenHasExpired() {
    Election election = start(ElectionCause.PROMOTION_OR_TRANSFER, false);
    election.tick(0);
    replyToPreVote(election, 0, 0, 1);
    replyToPreVote(election, 1, 0, 1);
    election.tick(READ_LEASE_NANOS);
    assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);

    election.tick(ReadLeasePromise.withMargin(READ_LEASE_NANOS));
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
  }

  @Test
  void forcedCandidateOverridesReadLeases() {
    Election election = election(true);
    election.tick(0);
    bothReportReadLeases(election, 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(state.votedFor().id()).isEqualTo(new Leadership(0, 22).asForced().id());
  }

  @Test
  void promotionWaitsOneLinkTimeoutForASilentPeer() {
    Election election = election(false);
    election.tick(0);
    replyToPreVote(election, 0, 0, 1);
    election.tick(TIMEOUT_NANOS - 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    election.tick(TIMEOUT_NANOS);
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
  }

  @Test
  void membershipChangeWaitsOneLinkTimeoutForVotersThatItNeeds() {
    Election election = election(ElectionCause.MEMBERSHIP_CHANGE, false);
    election.tick(0);
    election.tick(TIMEOUT_NANOS - 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    election.tick(TIMEOUT_NANOS);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
  }

  @Test
  void shortfallNamesOnlyThePeersThatHaveLostTheirData() {
    Election election = start(ElectionCause.PROMOTION_OR_TRANSFER, false);
    election.tick(0);
    HeartbeatReply wiped =
        Cores.accepted(new ProcessIdentity(11, 1), Leadership.NONE, Leadership.NONE, 0);
    replyToPreVote(election, 0, 0, 1);
    election.onPreVoteReply(1, sent.latest(1), wiped, 1);
    assertThat(election.reason()).contains("c has lost its data").doesNotContain("b has");
  }

  /** A candidate that has requested both votes, within the first link timeout. */
  private Election voting(ElectionCause cause) {
    Election election = election(cause, false);
    for (long now = 0; election.isPreVote() && now < TIMEOUT_NANOS; now += 10) {
      election.tick(now);
      for (int peer = 0; peer < 2 && election.isPreVote(); peer++) {
        replyToPreVote(election, peer, 0, now);
      }
    }
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
    return election;
  }

  private void refuseForARival(Election election, int peer) {
    var refusal =
        new VoteReply(
            Reply.Verdict.OTHER_LEADERSHIP,
            Reply.Role.FOLLOWER,
            new Responder(
                new ProcessIdentity(10 + peer, 1),
                Holdings.through(HELD, 5),
                new Leadership(state.votedFor().epoch(), 33),
                0));
    election.onVoteReply(peer, sent.latest(peer), refusal, TIMEOUT_NANOS);
  }

  @Test
  void candidateAfterATimeoutContinuesWhileItCanOutvoteARival() {
    Election election = voting(ElectionCause.TIMEOUT);
    refuseForARival(election, 0);
    assertThat(election.stage()).isEqualTo(Election.Stage.VOTING);
    refuseForARival(election, 1);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
  }

  @Test
  void promotionEndsAtTheFirstVoteForARival() {
    Election election = voting(ElectionCause.PROMOTION_OR_TRANSFER);
    refuseForARival(election, 0);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
  }

  private static boolean isDueAHeartbeatAfterManyDefeats(Election lost) {
    var schedule = new ElectionSchedule(LIMITS);
    for (int defeats = 0; defeats < 10; defeats++) {
      schedule.onLost(lost, 0);
    }
    return schedule.isDue(LIMITS.heartbeatNanos());
  }

  @Test
  void onlyDefeatsThatUseUpAnEpochDelayTheNextElection() {
    assertThat(isDueAHeartbeatAfterManyDefeats(election(ElectionCause.TIMEOUT, false))).isTrue();
    assertThat(isDueAHeartbeatAfterManyDefeats(voting(ElectionCause.TIMEOUT))).isFalse();
  }

  @Test
  void formerLeaderAddsJitterToThePauseBeforeItsNextElection() {
    var schedule = new ElectionSchedule(LIMITS);
    schedule.onLost(election(ElectionCause.REELECTION, false), 0);
    assertThat(schedule.isDue(TIMEOUT_NANOS)).isFalse();
    assertThat(schedule.isDue(2 * TIMEOUT_NANOS)).isTrue();
  }

  @Test
  void peerThatRepliesToThePreVoteLateStillGetsAVoteRequest() {
    Election election = election(ElectionCause.TIMEOUT, false);
    election.tick(0);
    replyToPreVote(election, 0, 0, 1);
    election.tick(100);
    replyToPreVote(election, 0, 0, 100);
    assertThat(sent.voteRequests).isOne();

    replyToPreVote(election, 1, 0, 101);
    assertThat(sent.voteRequests).isEqualTo(2);
  }

  /** A candidate that has just received the only chunk of a voter's state. */
  private Election pullOnto(Disk disk) {
    state.attach(disk);
    Election election = election(false);
    election.tick(0);
    replyToPreVote(election, 0, 0, 1);
    replyToPreVote(election, 1, 0, 1);
    Leadership candidate = state.votedFor();
    election.onVoteReply(0, sent.latest(0), Cores.asVote(reply(0, candidate, 5, 0)), 2);
    election.onVoteReply(1, sent.latest(1), Cores.asVote(reply(1, candidate, 4, 0)), 2);
    assertThat(election.stage()).isEqualTo(Election.Stage.PULLING);
    election.tick(20);
    Mutation mutation = new Mutation(Key.of("key"), new byte[10], 1, 5);
    SnapshotHead head =
        new SnapshotHead(HELD, 1, 5, 0, 0, new EpochState(HELD, 0, false, false, List.of()));

    election.onPullReply(
        0, sent.latest(0), new SnapshotChunk(head, self.process(), 0, true, List.of(mutation)), 30);
    return election;
  }

  @Test
  void pulledStateWaitsForABusyLog() {
    LimitedDisk disk = new LimitedDisk();
    disk.setBusy(0);
    Election election = pullOnto(disk);
    election.tick(31);
    assertThat(election.stage()).isEqualTo(Election.Stage.PULLING);
    assertThat(state.lastVersion()).isZero();

    disk.setBusy(Long.MAX_VALUE);
    election.tick(32);
    assertThat(election.stage()).isEqualTo(Election.Stage.WON);
    assertThat(state.lastVersion()).isEqualTo(5);
  }

  @Test
  void candidateGivesUpWhenItsLogStaysBusy() {
    LimitedDisk disk = new LimitedDisk();
    disk.setBusy(0);
    Election election = pullOnto(disk);
    election.tick(100 * TIMEOUT_NANOS);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
    assertThat(election.reason()).isEqualTo("this node's log is too busy for the state of b");
  }

  @Test
  void candidateGivesUpWhenThePulledStateDoesNotFitOnItsDisk() {
    LimitedDisk disk = new LimitedDisk();
    disk.fill();
    Election election = pullOnto(disk);
    assertThat(election.stage()).isEqualTo(Election.Stage.LOST);
    assertThat(election.reason()).isEqualTo("this node's disk is too full for the state of b");
    assertThat(state.incoming().isInProgress()).isFalse();
    assertThat(state.lastVersion()).isZero();
  }

  /** Records the number of the latest request to each node. */
  private static final class SentRequests extends NoOpOutbox {
    private final long[] latest = new long[2];
    private int voteRequests;

    private long latest(int peer) {
      return latest[peer];
    }

    @Override
    public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
      latest[follower] = heartbeatNumber;
    }

    @Override
    public void requestVote(int follower, long number, VoteRequest request) {
      latest[follower] = number;
      voteRequests++;
    }

    @Override
    public void pull(int follower, long number, Pull pull) {
      latest[follower] = number;
    }
  }
}
