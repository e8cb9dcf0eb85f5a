package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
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
  void stateOfALaterEpochIsRefusedUnderAnyName() {
    state.voteFor(OWN);
    StatePull pull =
        new StatePull(state, self, OWN, List.of(voter(0, OLD, 4)), null, new NoOpOutbox());
    var later = new EpochState(new Leadership(3, 7), 4, false, false, List.of());
    for (Leadership named : List.of(OLD, later.leadership())) {
      var head = new SnapshotHead(named, 1, 4, 0, 0, later);
      assertThat(pull.expects(new SnapshotChunk(head, PROCESS, 0, true, List.of()))).isFalse();
    }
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

  @Test
  void candidateStillNeedsTheWritesOfAVoterThatLosesItsDiskDuringThePull() {
    self.onHeartbeat(Cores.heartbeat(OLD, PROCESS), 0);
    state.voteFor(OWN);
    Peer beyondGap = voter(1, OLD, 0);
    ProcessIdentity counted = beyondGap.vote().process();
    var holdings = new Holdings(OLD, 0, 6, true, Holdings.Install.NONE);
    beyondGap.voteReply =
        new VoteReply(
            Reply.Verdict.ACCEPTED, Reply.Role.FOLLOWER, new Responder(counted, holdings, OWN, 0));
    List<Peer> voters = List.of(voter(0, OLD, 4), beyondGap);
    StatePull pull = new StatePull(state, self, OWN, voters, null, new NoOpOutbox());

    var empty = new ProcessIdentity(counted.incarnation() + 100, 1);
    beyondGap.voteReply = Cores.asVote(Cores.accepted(empty, Leadership.NONE, OWN, 0));
    SnapshotHead head = new SnapshotHead(OLD, 1, 4, 0, 0, state.epochState());
    pull.onChunk(new SnapshotChunk(head, PROCESS, 0, true, List.of()));

    assertThat(pull.isDone()).isFalse();
    assertThat(pull.reason()).isEqualTo("pulling the state of n1");
  }

  @Test
  void candidateKeepsThePulledTombstonesThatItsOwnEpochHadCollected() {
    var delete = new Mutation(Key.of("key"), null, OLD.epoch(), 1);
    self.onHeartbeat(Cores.heartbeat(OLD, PROCESS), 0);
    state.apply(delete);
    state.allowCollection(1);
    state.collectTombstones();
    var later = new EpochState(new Leadership(2, 7), 1, false, false, List.of());
    Leadership proposed = new Leadership(3, 33);
    state.voteFor(proposed);
    StatePull pull =
        new StatePull(
            state,
            self,
            proposed,
            List.of(voter(0, later.leadership(), 1)),
            null,
            new NoOpOutbox());

    SnapshotHead head = new SnapshotHead(later.leadership(), 1, 1, 0, 0, later);
    pull.onChunk(new SnapshotChunk(head, PROCESS, 0, false, List.of(delete)));
    state.collectTombstones();
    pull.onChunk(new SnapshotChunk(head, PROCESS, 1, true, List.of()));

    assertThat(state.tombstoneFloor()).isZero();
    assertThat(state.store().tombstones()).isOne();
  }

  private Peer voter(int index, Leadership entered, long version) {
    Peer peer = new Peer(index, "n" + index, new RequestNumbers());
    var process = new ProcessIdentity(2 + index, 2 + index);
    peer.voteReply = Cores.asVote(Cores.accepted(process, entered, state.votedFor(), version));
    return peer;
  }
}
