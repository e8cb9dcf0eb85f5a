package io.quorate.core.election;
import io.quorate.core.follower.Follower;
import io.quorate.core.Nowhere;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a candidate goes on, and when it leaves everything as it was. */
final class ElectionTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long TIMEOUT_NANOS = 1_000;
  private static final long LEASE_NANOS = 2_000;
  private static final Leadership HELD = new Leadership(1, 11);
  private static final LeaderLimits LIMITS =
      new TestLimits().linkTimeoutNanos(TIMEOUT_NANOS).heartbeatNanos(10, 10).make();

  private final NodeState state = new NodeState(1 << 20);
  private final Follower self =
      new Follower(new ProcessIdentity(1, 1), state, MIN_WRITE_QUORUM, LEASE_NANOS, LEASE_NANOS, 0);
  private final SentRequests sent = new SentRequests();

  /** A candidate among three nodes, which needs two grants. */
  private Election candidacy(boolean force) {
    return candidacy(ElectionSettings.Cause.PROMOTION, force);
  }

  private Election candidacy(ElectionSettings.Cause cause, boolean force) {
    state.enter(new EpochState(HELD, 0, false, false, List.of()));
    return new Election(
        new ElectionSettings(
            cause, force, Leadership.NONE, 22, true, MIN_WRITE_QUORUM, LEASE_NANOS),
        state,
        self,
        new PersistenceWaits(Disk.NONE),
        new Membership(List.of("http://a", "http://b", "http://c"), 0, 1, 0, 0),
        LIMITS,
        sent,
        new RequestNumbers(),
        0);
  }

  private static Reply reply(int peer, Leadership granted, long version, long leaseLeftNanos) {
    return new Reply(
        Reply.Verdict.ACCEPTED,
        new ProcessIdentity(10 + peer, 1),
        HELD,
        granted,
        version,
        version,
        true,
        false,
        leaseLeftNanos,
        Reply.Install.NONE,
        new VersionRanges());
  }

  private void answerHeartbeat(Election candidacy, int peer, long leaseLeftNanos, long nowNanos) {
    candidacy.onHeartbeatReply(
        peer, sent.latest(peer), reply(peer, HELD, 5, leaseLeftNanos), nowNanos);
  }

  /** Both answer that a leader still holds a lease from them. */
  private void bothReportLeases(Election candidacy, long nowNanos) {
    answerHeartbeat(candidacy, 0, 500, nowNanos);
    answerHeartbeat(candidacy, 1, 500, nowNanos);
  }

  @Test
  void candidateGivesUpWhileAnUnreachableLeaderHoldsTooManyLeases() {
    Election candidacy = candidacy(false);
    candidacy.tick(0);
    bothReportLeases(candidacy, 1);
    long patienceNanos = 3 * TIMEOUT_NANOS + LEASE_NANOS + LEASE_NANOS / 20;
    for (long now = 10; now <= patienceNanos; now += 10) {
      askAgain(candidacy, now);
      assertThat(candidacy.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    }
    candidacy.tick(patienceNanos + 1);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.LOST);
    assertThat(candidacy.reason())
        .isEqualTo("a leader that does not answer still holds a lease from b, c");
    assertThat(state.votedFor()).isEqualTo(HELD);
    assertThat(sent.grants).isZero();
  }

  private void askAgain(Election candidacy, long nowNanos) {
    candidacy.tick(nowNanos);
    bothReportLeases(candidacy, nowNanos);
  }

  @Test
  void lastLeaderWaitsUntilLeasesGivenToItExpire() {
    Election candidacy = candidacy(ElectionSettings.Cause.LED_LAST, false);
    candidacy.tick(0);
    bothReportLeases(candidacy, 1);
    for (long now = 10; now < 50 * TIMEOUT_NANOS; now += 10) {
      askAgain(candidacy, now);
    }
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.PRE_VOTE);
    assertThat(candidacy.reason()).isEqualTo("the leases that b, c gave are not over");
  }

  @Test
  void candidateIgnoresLeasesWhenTheirLeaderAnswersAndAsksItFirst() {
    Election candidacy = candidacy(false);
    candidacy.tick(0);
    answerHeartbeat(candidacy, 0, 500, 1);
    candidacy.onHeartbeatReply(1, sent.latest(1), reply(1, HELD, 5, 0).ofLeader(), 1);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(sent.grants).isEqualTo(1);
    assertThat(state.votedFor()).isEqualTo(HELD);
  }

  @Test
  void answerFromAnotherLeaderDoesNotOverrideLeases() {
    Election candidacy = candidacy(false);
    candidacy.tick(0);
    Reply ofAnother = reply(0, new Leadership(4, 44), 5, 500);
    Reply lostItsData =
        new Reply(
            Reply.Verdict.ACCEPTED,
            new ProcessIdentity(11, 1),
            HELD,
            HELD,
            5,
            5,
            false,
            true,
            0,
            Reply.Install.NONE,
            new VersionRanges());
    candidacy.onHeartbeatReply(0, sent.latest(0), ofAnother, 1);
    candidacy.onHeartbeatReply(1, sent.latest(1), lostItsData, 1);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.PRE_VOTE);
  }

  @Test
  void candidateProceedsOnceEnoughLeasesHaveExpired() {
    Election candidacy = candidacy(false);
    candidacy.tick(0);
    bothReportLeases(candidacy, 1);
    candidacy.tick(20);
    answerHeartbeat(candidacy, 0, 0, 20);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(state.votedFor().epoch()).isEqualTo(2);
  }

  @Test
  void forcedCandidateOverridesLeases() {
    Election candidacy = candidacy(true);
    candidacy.tick(0);
    bothReportLeases(candidacy, 1);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.VOTING);
    assertThat(state.votedFor().id()).isEqualTo(22);
  }

  @Test
  void candidateGivesUpWhenItsDiskHasNoRoomForTheState() {
    FullDisk disk = new FullDisk();
    state.attach(disk);
    Election candidacy = candidacy(false);
    candidacy.tick(0);
    answerHeartbeat(candidacy, 0, 0, 1);
    answerHeartbeat(candidacy, 1, 0, 1);
    Leadership asked = state.votedFor();
    candidacy.onVoteReply(0, sent.latest(0), reply(0, asked, 5, 0), 2);
    candidacy.onVoteReply(1, sent.latest(1), reply(1, asked, 4, 0), 2);
    assertThat(candidacy.stage()).isEqualTo(Election.Stage.PULLING);
    candidacy.tick(20);
    Mutation mutation = new Mutation(Key.of("key"), new byte[10], 1, 5);
    SnapshotHead head =
        new SnapshotHead(HELD, 1, 5, 0, 0, new EpochState(HELD, 0, false, false, List.of()));

    candidacy.onPulled(
        0, sent.latest(0), new SnapshotChunk(head, self.process(), 0, true, List.of(mutation)), 30);

    assertThat(candidacy.stage()).isEqualTo(Election.Stage.LOST);
    assertThat(candidacy.reason()).isEqualTo("this node's disk has no room for what b holds");
    assertThat(state.incoming().isArriving()).isFalse();
    assertThat(state.lastVersion()).isZero();
  }

  private static final class FullDisk extends Disk.None {
    @Override
    public long freeBytes() {
      return 0;
    }
  }

  /** Notes the number of the latest request to each node. */
  private static final class SentRequests extends Nowhere {
    private final long[] latest = new long[2];
    private int grants;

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
      grants++;
    }

    @Override
    public void pull(int follower, long number, Pull pull) {
      latest[follower] = number;
    }
  }
}
