package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a candidate does with its own state once it has enough votes. */
final class StatePullTest {

  private static final Leadership OLD = new Leadership(1, 11);
  private static final Leadership OWN = new Leadership(2, 22);
  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);

  private final NodeState state = new NodeState(1 << 20);
  private final Follower self = new Follower(PROCESS, state, 1, 0, 0, 0);

  @Test
  void candidateIsNotCaughtUpWhileItPullsAnotherState() {
    self.onHeartbeat(Cores.heartbeat(OLD, PROCESS), 0);
    assertThat(self.isCaughtUp()).isTrue();
    state.voteFor(OWN);
    StatePull pull =
        new StatePull(
            state, self, OWN, List.of(voter(0, new Leadership(2, 7), 4)), null, new NoOpOutbox());
    EpochState epochState = new EpochState(new Leadership(2, 7), 4, false, false, List.of());
    SnapshotHead head = new SnapshotHead(epochState.leadership(), 1, 4, 0, 0, epochState);
    SnapshotChunk first = new SnapshotChunk(head, PROCESS, 0, false, List.of());
    assertThat(pull.expects(first)).isTrue();
    pull.onChunk(first);
    assertThat(self.isCaughtUp()).isFalse();
  }

  @Test
  void candidatePullsFromTheLatestEpochWhicheverVoterHasIt() {
    state.voteFor(OWN);
    List<Peer> voters =
        List.of(voter(0, OLD, 9), voter(1, new Leadership(2, 7), 4), voter(2, OLD, 9));
    assertThat(new StatePull(state, self, OWN, voters, null, new NoOpOutbox()).reason())
        .isEqualTo("pulling the state of n1");
  }

  @Test
  void writesThatOnlyAnEarlierEpochHasAreNotMerged() {
    self.onHeartbeat(Cores.heartbeat(new Leadership(2, 7), PROCESS), 0);
    Leadership proposed = new Leadership(3, 33);
    state.voteFor(proposed);
    StatePull pull =
        new StatePull(state, self, proposed, List.of(voter(0, OLD, 9)), null, new NoOpOutbox());
    assertThat(pull.isDone()).isTrue();
    assertThat(pull.mergedIncarnations()).isEmpty();
    assertThat(pull.highestVersion()).isEqualTo(9);
  }

  private Peer voter(int index, Leadership entered, long version) {
    Peer peer = new Peer(index, "n" + index, new RequestNumbers());
    var process = new ProcessIdentity(2 + index, 2 + index);
    peer.voteReply = Cores.asVote(Cores.accepted(process, entered, state.votedFor(), version));
    return peer;
  }
}
