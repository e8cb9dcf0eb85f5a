package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteRequest;
import org.junit.jupiter.api.Test;

/** A node has voted for a candidate that loses the election. */
final class LostElectionTest {

  private static final Leadership LOSER = new Leadership(2, 7);
  private static final Leadership WINNER = new Leadership(2, 8);
  private static final SharedSettings SETTINGS = new SharedSettings(1, 0);

  @Test
  void nodeFollowsTheWinnerOfThatEpoch() {
    Node node = Cores.follower(new ProcessIdentity(1, 1));
    var request = new VoteRequest(LOSER, Leadership.NONE, /* force= */ false, 1, 0, 0);
    node.peers().onVoteRequest(request, vote -> {}, 0);
    assertThat(node.state().votedFor()).isEqualTo(LOSER);

    var mandate = new Mandate(WINNER, 0, Origin.ELECTED);
    HeartbeatReply reply =
        Cores.send(
            node, LeaderHeartbeat.beforeFirstWrite(mandate, ProcessIdentity.NONE, SETTINGS), 0);

    assertThat(reply.verdict()).isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(reply.votedFor()).isEqualTo(WINNER);
  }

  @Test
  void nodeWithDataDoesNotFollowANewerLeaderThatWasNotElected() {
    Node node = Cores.follower(new ProcessIdentity(1, 1));
    Cores.send(node, Cores.heartbeat(LOSER, node.process()), 0);
    node.state().apply(new Mutation(Key.of("k"), new byte[1], LOSER.epoch(), 1));

    var founder = new Leadership(LOSER.epoch() + 1, 9);
    HeartbeatReply reply = Cores.send(node, Cores.heartbeat(founder, node.process()), 0);

    assertThat(reply.verdict()).isEqualTo(Reply.Verdict.OTHER_LEADERSHIP);
    assertThat(reply.votedFor()).isEqualTo(LOSER);
  }
}
