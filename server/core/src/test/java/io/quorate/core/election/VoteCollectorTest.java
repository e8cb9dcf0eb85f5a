package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.data.Disk;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.view.ElectionCause;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long a vote stays valid for a candidate. */
final class VoteCollectorTest {

  private static final int MIN_WRITE_QUORUM = 1;
  private static final long READ_LEASE_NANOS = 1_000;
  private static final long RETRY_NANOS = 10;
  private static final Leadership HELD = new Leadership(1, 11);
  private static final Leadership CANDIDATE = new Leadership(2, 22);
  private static final ElectionSettings SETTINGS =
      new ElectionSettings(
          ElectionCause.PROMOTION_OR_TRANSFER,
          false,
          Leadership.NONE,
          22,
          true,
          MIN_WRITE_QUORUM,
          READ_LEASE_NANOS,
          AvailabilitySettings.FIXED);

  private final NodeState state = new NodeState(1 << 20);
  private final Follower self =
      new Follower(
          new ProcessIdentity(1, 1),
          state,
          MIN_WRITE_QUORUM,
          READ_LEASE_NANOS,
          READ_LEASE_NANOS,
          0);
  private final Electorate electorate =
      new Electorate(
          state,
          self.process(),
          new Membership(List.of("http://a", "http://b"), 0, 1, 0, 0),
          SETTINGS,
          new RequestNumbers());
  private final Peer other = electorate.peer(0);
  private final VoteCollector collector =
      new VoteCollector(
          SETTINGS,
          CANDIDATE,
          electorate,
          self,
          new PersistenceWaits(Disk.NONE),
          new NoOpOutbox(),
          RETRY_NANOS);

  @BeforeEach
  void requestVotes() {
    other.preVoteReply = reply(HELD);
    collector.request(0);
    assertThat(collector.isSelfPersisted()).isTrue();
  }

  private static HeartbeatReply reply(Leadership votedFor) {
    return Cores.accepted(new ProcessIdentity(2, 2), HELD, votedFor, 5);
  }

  private void receiveVote(long nowNanos) {
    assertThat(other.acceptReply(other.requestNumber)).as("vote request in flight").isTrue();
    collector.onReply(other, Cores.asVote(reply(CANDIDATE)), nowNanos);
  }

  @Test
  void voteIsValidForOneReadLeaseFromItsRequestEvenIfItArrivesLate() {
    receiveVote(READ_LEASE_NANOS - 1);
    assertThat(collector.eligibleVoters(READ_LEASE_NANOS)).containsExactly(other);
    assertThat(collector.eligibleVoters(READ_LEASE_NANOS + 1)).isEmpty();
    assertThat(collector.allVoted(READ_LEASE_NANOS + 1)).isFalse();
  }

  @Test
  void candidateRenewsAVoteBeforeItExpires() {
    receiveVote(1);
    long renewalNanos = READ_LEASE_NANOS / 2 + 1;
    collector.request(renewalNanos - 1);
    assertThat(other.acceptReply(other.requestNumber))
        .as("renewed while the vote is fresh")
        .isFalse();
    collector.request(renewalNanos);
    receiveVote(renewalNanos + 1);
    assertThat(collector.eligibleVoters(renewalNanos + READ_LEASE_NANOS)).containsExactly(other);
  }
}
