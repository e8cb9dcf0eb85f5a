package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.follower.Follower;
import io.quorate.core.kv.Condition;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.FollowerView;
import java.util.List;
import org.junit.jupiter.api.Test;

class OneNodeUnderTwoNamesTest {

  private static final long SECOND = 1_000_000_000;
  private static final ProcessIdentity LEADER = new ProcessIdentity(1, 1);

  private final HeartbeatOutbox outbox = new HeartbeatOutbox();
  private final Follower node =
      new Follower(new ProcessIdentity(7, 7), new NodeState(1 << 20), 1, 0, 0, 0);
  private final Leader leader = leader(1);

  private Leader leader(int startQuorum) {
    LeaderLimits limits = new TestLimits().linkTimeoutNanos(SECOND).heartbeatNanos(1, 1).make();
    return Cores.leaderRole(LEADER, List.of("one", "other"), startQuorum, limits, outbox);
  }

  @Test
  void nodeCountsAsOneFollower() {
    long now = 0;
    for (int round = 0; round < 6; round++) {
      leader.tick(now++);
      outbox.deliver(leader, List.of(node, node), now++);
    }
    assertThat(leader.servingState().isServing()).isTrue();
    List<FollowerView> views = leader.followers().views(now);
    assertThat(views.stream().filter(FollowerView::connected)).hasSize(1);
    assertThat(views.stream().map(FollowerView::problem))
        .containsExactlyInAnyOrder(null, "is the same node as one");
    Writes.RecordingWaiter waiter = new Writes.RecordingWaiter();
    leader
        .writes()
        .propose(
            TestRequests.write(Key.of("k"), new byte[1], Condition.NONE, 2, now + SECOND, waiter),
            now);
    assertThat(waiter.outcomes).isEmpty();
    assertThat(waiter.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_FEW_CONNECTED);
  }

  @Test
  void leaderDoesNotCountItselfAsAFollower() {
    Follower itself = new Follower(LEADER, new NodeState(1 << 20), 1, 0, 0, 0);
    leader.tick(0);
    outbox.deliver(leader, List.of(itself, node), 1);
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
    outbox.deliver(leader, List.of(itself, itself), 1);
    assertThat(leader.servingState().isServing()).isFalse();
  }

  @Test
  void nodeCountsOnceTowardsTheStartQuorum() {
    Leader wantsTwo = leader(2);
    wantsTwo.tick(0);
    outbox.deliver(wantsTwo, List.of(node, node), 1);
    assertThat(wantsTwo.servingState().isServing()).isFalse();
  }
}
