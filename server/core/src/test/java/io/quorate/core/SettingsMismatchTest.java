package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.LeaderAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that differ in settings that all nodes of a cluster must share. */
final class SettingsMismatchTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long READ_LEASE_NANOS = 1_000;
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(2, 22);
  private static final LeaderLimits LIMITS =
      new TestLimits().linkTimeoutNanos(1).heartbeatNanos(1, 1).make();

  private final NodeState state = new NodeState(1 << 20);
  private final Node node =
      new Node(
          new NodeSettings(
              new ProcessIdentity(1, 1),
              null,
              0,
              true,
              () -> false,
              MIN_WRITE_QUORUM,
              READ_LEASE_NANOS,
              READ_LEASE_NANOS,
              AvailabilitySettings.FIXED,
              LIMITS,
              Cores.WALL,
              () -> 99,
              "",
              ClientAccess.UNSPECIFIED),
          state,
          new NoOpOutbox(),
          () -> {},
          0);
  private final List<Reply> replies = new ArrayList<>();

  private Reply.Verdict heartbeat(Leadership leadership, int initialMinimum, long readLeaseNanos) {
    var settings = new SharedSettings(initialMinimum, readLeaseNanos);
    Heartbeat heartbeat =
        leadership.equals(Leadership.NONE)
            ? new Probe(settings)
            : LeaderHeartbeat.beforeFirstWrite(
                new Mandate(leadership, 0, Origin.ELECTED), ProcessIdentity.NONE, settings);
    node.peers()
        .onHeartbeat(heartbeat, new LeaderAddress("http://leader", null), null, replies::add, 0);
    return replies.get(replies.size() - 1).verdict();
  }

  private Reply.Verdict requestVote(int initialMinimum, long readLeaseNanos) {
    node.peers()
        .onVoteRequest(
            new VoteRequest(SECOND, Leadership.NONE, false, initialMinimum, readLeaseNanos, 0),
            replies::add,
            0);
    return replies.get(replies.size() - 1).verdict();
  }

  @Test
  void followerRejectsALeaderWithAnotherMinWriteQuorumOrReadLease() {
    assertThat(heartbeat(FIRST, MIN_WRITE_QUORUM + 1, READ_LEASE_NANOS))
        .isEqualTo(Reply.Verdict.MIN_WRITE_QUORUM_MISMATCH);
    for (long other : new long[] {0, READ_LEASE_NANOS - 1, READ_LEASE_NANOS + 1}) {
      assertThat(heartbeat(FIRST, MIN_WRITE_QUORUM, other))
          .isEqualTo(Reply.Verdict.READ_LEASE_MISMATCH);
    }
    assertThat(state.votedFor()).isEqualTo(Leadership.NONE);
    assertThat(heartbeat(FIRST, MIN_WRITE_QUORUM, READ_LEASE_NANOS))
        .isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(state.votedFor()).isEqualTo(FIRST);
  }

  @Test
  void followerDoesNotVoteForACandidateWithAnotherMinWriteQuorumOrReadLease() {
    assertThat(requestVote(MIN_WRITE_QUORUM + 1, READ_LEASE_NANOS))
        .isEqualTo(Reply.Verdict.MIN_WRITE_QUORUM_MISMATCH);
    assertThat(requestVote(MIN_WRITE_QUORUM, READ_LEASE_NANOS - 1))
        .isEqualTo(Reply.Verdict.READ_LEASE_MISMATCH);
    assertThat(state.votedFor()).isEqualTo(Leadership.NONE);
    assertThat(requestVote(MIN_WRITE_QUORUM, READ_LEASE_NANOS)).isEqualTo(Reply.Verdict.ACCEPTED);
  }

  @Test
  void probeWithAnotherReadLeaseIsRejectedAndItsReplyDoesNotCount() {
    heartbeat(FIRST, MIN_WRITE_QUORUM, READ_LEASE_NANOS);
    assertThat(heartbeat(Leadership.NONE, MIN_WRITE_QUORUM, READ_LEASE_NANOS + 1))
        .isEqualTo(Reply.Verdict.READ_LEASE_MISMATCH);
    assertThat(replies.get(1).hasIntactData()).isFalse();
    assertThat(heartbeat(Leadership.NONE, MIN_WRITE_QUORUM, READ_LEASE_NANOS))
        .isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(replies.get(2).hasIntactData()).isTrue();
  }
}
