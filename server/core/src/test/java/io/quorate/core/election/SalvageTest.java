package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.NoOpOutbox;
import io.quorate.core.Writes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.PullServer;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a forced candidate takes from voters that were installing a snapshot in place. */
final class SalvageTest {

  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(2, 22);
  private static final Leadership PROPOSED = new Leadership(9, 99);

  private final List<Peer> voters = new ArrayList<>();
  private final List<PullServer> servers = new ArrayList<>();
  private final List<SnapshotChunk> chunks = new ArrayList<>();
  private int pulls;

  /** A node that has applied one put of each key, with versions from 1 on. */
  private static NodeState node(Leadership entered, String... keys) {
    var state = new NodeState(1 << 20);
    state.enterEpoch(new EpochState(entered, 0, false, false, List.of()));
    for (String key : keys) {
      state.apply(Writes.mutation(key, "value", entered.epoch(), state.lastVersion() + 1));
    }
    return state;
  }

  private static NodeState interrupted(NodeState state) {
    state.incoming().markIncomplete();
    return state;
  }

  private static Follower follower(NodeState state, int number) {
    return new Follower(new ProcessIdentity(number, number), state, 1, 0, 0, 0);
  }

  private static VoteReply vote(Follower voter) {
    return voter.onVoteRequest(new VoteRequest(PROPOSED, Leadership.NONE, true, 1, 0, 0), 0);
  }

  /** Runs the candidate's pull from these voters, none of which is intact. */
  private void salvage(NodeState candidate, NodeState... others) {
    for (NodeState other : others) {
      Follower voter = follower(other, voters.size() + 2);
      var peer = new Peer(voters.size(), "voter", new RequestNumbers());
      peer.voteReply = vote(voter);
      voters.add(peer);
      servers.add(new PullServer(other, voter.process(), 1 << 16));
    }
    Follower self = follower(candidate, 1);
    vote(self);
    Salvage plan = Objects.requireNonNull(Salvage.plan(candidate, List.of(), voters));
    var outbox =
        new NoOpOutbox() {
          @Override
          public void pull(int peer, long number, Pull pull) {
            pulls++;
            voters.get(peer).acceptReply(number);
            chunks.add(Objects.requireNonNull(servers.get(peer).serve(pull)));
          }
        };
    var pull = new StatePull(candidate, self, PROPOSED, List.of(), plan, outbox);
    while (!pull.isDone()) {
      pull.tick(0, 0);
      SnapshotChunk chunk = chunks.remove(0);
      assertThat(pull.expects(chunk)).isTrue();
      pull.onChunk(chunk);
    }
  }

  private static List<String> held(NodeState state, String... keys) {
    return Stream.of(keys).filter(key -> state.store().newest(Key.of(key)) != null).toList();
  }

  @Test
  void candidateOfAnEarlierEpochDropsWhatTheLaterOneLacks() {
    NodeState candidate = node(FIRST, "old1", "old2", "old3");

    salvage(candidate, interrupted(node(SECOND, "new1", "new2")));

    assertThat(held(candidate, "old1", "old2", "old3", "new1", "new2"))
        .containsExactly("new1", "new2");
  }

  @Test
  void candidateWithSalvagedDataIsNotIntact() {
    NodeState candidate = node(FIRST, "a");

    salvage(candidate, interrupted(node(FIRST, "a", "b")));

    assertThat(held(candidate, "a", "b")).containsExactly("a", "b");
    assertThat(candidate.isIntact()).isFalse();
  }

  @Test
  void writesBeyondAGapAreAddedFromAVoterThatIsBehind() {
    NodeState candidate = node(FIRST, "a");
    NodeState behind = node(FIRST, "a");
    behind.apply(Writes.mutation("d", "value", FIRST.epoch(), 4));

    salvage(candidate, interrupted(behind), interrupted(node(FIRST, "a", "b")));

    assertThat(held(candidate, "a", "b", "d")).containsExactly("a", "b", "d");
  }

  @Test
  void candidateThatIsAsFarAsItsVotersPullsNothing() {
    salvage(interrupted(node(FIRST, "a", "b")), interrupted(node(FIRST, "a", "b")));

    assertThat(pulls).isZero();
  }

  @Test
  void voterWithoutAPrefixAddsItsWritesButReplacesNothing() {
    NodeState candidate = node(FIRST, "a", "b");
    NodeState withoutPrefix = node(SECOND); // as after an eviction
    withoutPrefix.apply(Writes.mutation("c", "value", SECOND.epoch(), 3));

    salvage(candidate, interrupted(withoutPrefix));

    assertThat(held(candidate, "a", "b", "c")).containsExactly("a", "b", "c");
  }
}
