package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a follower that is bound by its leader's read lease may vote for another node. */
final class ReadLeasePromiseTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long READ_LEASE_NANOS = 1_000;
  private static final long EXPIRY_NANOS = READ_LEASE_NANOS + READ_LEASE_NANOS / 20;
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(2, 22);
  private static final Leadership THIRD = new Leadership(3, 33);

  private final NodeState state = new NodeState(1 << 20);
  private final Follower follower = started(state);

  private static Follower started(NodeState state) {
    return new Follower(
        new ProcessIdentity(1, 1), state, MIN_WRITE_QUORUM, READ_LEASE_NANOS, READ_LEASE_NANOS, 0);
  }

  @BeforeEach
  void follow() {
    follower.onHeartbeat(
        LeaderHeartbeat.beforeFirstWrite(
            new Mandate(FIRST, 0, Origin.ELECTED),
            ProcessIdentity.NONE,
            new SharedSettings(MIN_WRITE_QUORUM, READ_LEASE_NANOS)),
        0);
    assertThat(state.epochState().leadership()).isEqualTo(FIRST);
  }

  private static Reply.Verdict requestVote(
      Follower voter, Leadership candidate, Leadership released, boolean force, long nowNanos) {
    return voter
        .onVoteRequest(
            new VoteRequest(candidate, released, force, MIN_WRITE_QUORUM, READ_LEASE_NANOS, 0),
            nowNanos)
        .verdict();
  }

  private Reply.Verdict requestVote(Leadership candidate, Leadership released, long nowNanos) {
    return requestVote(follower, candidate, released, false, nowNanos);
  }

  @Test
  void followerDoesNotVoteBeforeItsReadLeaseExpires() {
    assertThat(requestVote(SECOND, Leadership.NONE, EXPIRY_NANOS - 1))
        .isEqualTo(Reply.Verdict.BLOCKED_BY_READ_LEASE);
    assertThat(requestVote(SECOND, Leadership.NONE, EXPIRY_NANOS))
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void followerVotesAtOnceWhenItsLeaderReleasedTheReadLease() {
    assertThat(requestVote(SECOND, FIRST, 1)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void releasedReadLeaseDoesNotBlockTheNextCandidate() {
    requestVote(SECOND, FIRST, 1);
    assertThat(requestVote(THIRD, SECOND, 2)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void readLeaseOverriddenByForceStillBlocksOtherCandidates() {
    assertThat(requestVote(follower, SECOND, Leadership.NONE, true, 1))
        .isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(requestVote(THIRD, Leadership.NONE, 2))
        .isEqualTo(Reply.Verdict.BLOCKED_BY_READ_LEASE);
  }

  @Test
  void restartedFollowerHonoursAReadLeaseItMayHaveGiven() {
    Follower restarted = started(state);
    assertThat(requestVote(restarted, SECOND, Leadership.NONE, false, EXPIRY_NANOS - 1))
        .isEqualTo(Reply.Verdict.BLOCKED_BY_READ_LEASE);
    assertThat(requestVote(restarted, SECOND, Leadership.NONE, false, EXPIRY_NANOS))
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void restartedLeaderIsBoundByNoReadLease() {
    requestVote(SECOND, FIRST, 1);
    state.enterEpoch(new EpochState(SECOND, 1, true, false, List.of()));
    assertThat(requestVote(started(state), THIRD, Leadership.NONE, false, 0))
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }
}
