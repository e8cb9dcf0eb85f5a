package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.FollowerView;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OneNodeUnderTwoNamesTest {

  private static final long SECOND = 1_000_000_000;
  private static final ProcessIdentity LEADER = new ProcessIdentity(1, 1);

  private final List<Sent> sent = new ArrayList<>();
  private final Follower node =
      new Follower(new ProcessIdentity(7, 7), new NodeState(1 << 20), 1, 0, 0, 0);
  private final List<String> outcomes = new ArrayList<>();
  private final Leader leader =
      Leader.inMemory(
          new NodeState(1 << 20),
          LEADER,
          List.of("one", "other"),
          5,
          1,
          1,
          new TestLimits().linkTimeoutNanos(SECOND).heartbeatNanos(1, 1).make(),
          Cores.clock(),
          new RecordingOutbox(),
          new RequestNumbers(),
          0);

  private record Sent(int follower, long heartbeatNumber, Heartbeat heartbeat) {}

  @Test
  void nodeCountsAsOneFollower() {
    long now = 0;
    for (int round = 0; round < 6; round++) {
      leader.tick(now++);
      for (Sent heartbeat : List.copyOf(sent)) {
        sent.remove(heartbeat);
        leader.onHeartbeatReply(
            heartbeat.follower(),
            heartbeat.heartbeatNumber(),
            node.onHeartbeat(heartbeat.heartbeat(), now),
            now++);
      }
    }
    assertThat(leader.servingState().isServing()).isTrue();
    List<FollowerView> views = leader.followers().views(now);
    assertThat(views.stream().filter(FollowerView::connected)).hasSize(1);
    assertThat(views.stream().map(FollowerView::problem))
        .containsExactlyInAnyOrder(null, "is the same node as one");
    leader.propose(
        new WriteRequest(
            Key.of("k"), new byte[1], Condition.NONE, 2, now + SECOND, new RecordingWaiter()),
        now);
    assertThat(outcomes).containsExactly("TOO_FEW_CONNECTED");
  }

  @Test
  void leaderDoesNotCountItselfAsAFollower() {
    Follower itself = new Follower(LEADER, new NodeState(1 << 20), 1, 0, 0, 0);
    leader.tick(0);
    for (Sent heartbeat : sent) {
      Follower receiver = heartbeat.follower() == 0 ? itself : node;
      leader.onHeartbeatReply(
          heartbeat.follower(),
          heartbeat.heartbeatNumber(),
          receiver.onHeartbeat(heartbeat.heartbeat(), 1),
          1);
    }
    assertThat(leader.servingState().isServing())
        .as("one real follower has responded, which is the start quorum")
        .isTrue();
    assertThat(leader.followers().views(1).stream().map(FollowerView::problem))
        .containsExactly("is this leader itself, which cannot be its own follower", null);
  }

  @Test
  void leaderDoesNotCountItsOwnReplies() {
    Follower itself = new Follower(LEADER, new NodeState(1 << 20), 1, 0, 0, 0);
    leader.tick(0);
    for (Sent heartbeat : sent) {
      leader.onHeartbeatReply(
          heartbeat.follower(),
          heartbeat.heartbeatNumber(),
          itself.onHeartbeat(heartbeat.heartbeat(), 1),
          1);
    }
    assertThat(leader.servingState().isServing()).isFalse();
  }

  @Test
  void nodeCountsOnceTowardsTheStartQuorum() {
    Leader wantsTwo =
        Leader.inMemory(
            new NodeState(1 << 20),
            LEADER,
            List.of("one", "other"),
            5,
            2,
            1,
            new TestLimits().linkTimeoutNanos(SECOND).heartbeatNanos(1, 1).make(),
            Cores.clock(),
            new RecordingOutbox(),
            new RequestNumbers(),
            0);
    wantsTwo.tick(0);
    for (Sent heartbeat : sent) {
      wantsTwo.onHeartbeatReply(
          heartbeat.follower(),
          heartbeat.heartbeatNumber(),
          node.onHeartbeat(heartbeat.heartbeat(), 1),
          1);
    }
    assertThat(wantsTwo.servingState().isServing()).isFalse();
  }

  private final class RecordingOutbox extends NoOpOutbox {
    @Override
    public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
      sent.add(new Sent(follower, heartbeatNumber, heartbeat));
    }
  }

  private final class RecordingWaiter implements Waiter {
    @Override
    public void completed(Write write, Outcome outcome) {
      outcomes.add(outcome.name());
    }

    @Override
    public void refused(Refusal refusal) {
      outcomes.add(refusal.kind().name());
    }
  }
}
