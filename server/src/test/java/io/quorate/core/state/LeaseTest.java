package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.follower.Follower;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a node that has promised its leader a lease grants another node an epoch. */
final class LeaseTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long LEASE_NANOS = 1_000;
  private static final long OVER_NANOS = LEASE_NANOS + LEASE_NANOS / 20;
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(2, 22);
  private static final Leadership THIRD = new Leadership(3, 33);

  private final NodeState state = new NodeState(1 << 20);
  private final Follower follower = started(state);

  private static Follower started(NodeState state) {
    return new Follower(
        new ProcessIdentity(1, 1), state, MIN_WRITE_QUORUM, LEASE_NANOS, LEASE_NANOS, 0);
  }

  @BeforeEach
  void follow() {
    follower.onHeartbeat(
        new Heartbeat(
            FIRST, ProcessIdentity.NONE, 0, true, false, 0, 0, 0, 0, MIN_WRITE_QUORUM, LEASE_NANOS),
        0);
    assertThat(state.epochState().leadership()).isEqualTo(FIRST);
  }

  private static Reply.Verdict asked(
      Follower asked, Leadership candidate, Leadership released, boolean force, long nowNanos) {
    return asked
        .onVoteRequest(
            new VoteRequest(candidate, released, force, MIN_WRITE_QUORUM, LEASE_NANOS, 0),
            nowNanos)
        .verdict();
  }

  private Reply.Verdict asked(Leadership candidate, Leadership released, long nowNanos) {
    return asked(follower, candidate, released, false, nowNanos);
  }

  @Test
  void followerGrantsNoEpochBeforeItsLeaseExpires() {
    assertThat(asked(SECOND, Leadership.NONE, OVER_NANOS - 1)).isEqualTo(Reply.Verdict.LEASED);
    assertThat(asked(SECOND, Leadership.NONE, OVER_NANOS)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void followerGrantsAtOnceWhenItsLeaderReleasedTheLease() {
    assertThat(asked(SECOND, FIRST, 1)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void releasedLeaseDoesNotBlockTheNextCandidate() {
    asked(SECOND, FIRST, 1);
    assertThat(asked(THIRD, SECOND, 2)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void leaseOverriddenByForceStillBlocksOtherCandidates() {
    assertThat(asked(follower, SECOND, Leadership.NONE, true, 1)).isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(asked(THIRD, Leadership.NONE, 2)).isEqualTo(Reply.Verdict.LEASED);
  }

  @Test
  void restartedFollowerHonoursALeaseItMayHaveGiven() {
    Follower restarted = started(state);
    assertThat(asked(restarted, SECOND, Leadership.NONE, false, OVER_NANOS - 1))
        .isEqualTo(Reply.Verdict.LEASED);
    assertThat(asked(restarted, SECOND, Leadership.NONE, false, OVER_NANOS))
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void restartedLeaderIsBoundByNoLease() {
    asked(SECOND, FIRST, 1);
    state.enter(new EpochState(SECOND, 1, true, false, List.of()));
    assertThat(asked(started(state), THIRD, Leadership.NONE, false, 0))
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }
}
