package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.holds;
import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Key;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Role;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes without disks over real sockets, each on a loop of its own. */
final class NodeDriverTest {

  private static final Settings SETTINGS = new Settings(2, 0, 0, TIMEOUT_NANOS);

  @RegisterExtension private final ThreeNodes nodes = new ThreeNodes(SETTINGS);

  private final LoopbackNode first = nodes.first;
  private final LoopbackNode second = nodes.second;
  private final LoopbackNode third = nodes.third;

  @Test
  void configuredLeaderLeadsAndItsFollowersNameIt() {
    put(first, "k", "v");
    NodeStatus leading = first.status();
    assertThat(leading.role()).isEqualTo(Role.LEADER);
    assertThat(leading.election().serving()).isTrue();
    for (LoopbackNode follower : List.of(second, third)) {
      await().until(() -> holds(follower, "k", "v"));
      NodeStatus following = follower.status();
      assertThat(following.role()).isEqualTo(Role.FOLLOWER);
      assertThat(following.leaderId()).isEqualTo("first");
      assertThat(following.leaderUrl()).isEqualTo(first.url());
      assertThat(following.epoch()).isEqualTo(leading.epoch());
      assertThat(following.writeQuorum()).isEqualTo(SETTINGS.writeQuorum());
    }
  }

  @Test
  void readOnEventLoopRunsOnTheLoopThatOwnsTheStore() {
    put(first, "k", "v");
    for (LoopbackNode node : List.of(first, second)) {
      assertThat(node.isOnLoop()).isFalse();
      boolean ranOnLoop = join(node.published().node().readOnEventLoop(store -> node.isOnLoop()));
      assertThat(ranOnLoop).isTrue();
    }
  }

  @Test
  void promotionMovesTheLeadershipAndTheOldLeaderFollows() {
    put(first, "k", "v");
    long epoch = first.status().epoch();
    ClusterChangeResult promoted = join(second.published().node().promote(false, TIMEOUT_NANOS));
    assertThat(promoted).isInstanceOf(ClusterChangeResult.Promoted.class);
    ClusterChangeResult.Promoted done = (ClusterChangeResult.Promoted) promoted;
    assertThat(done.id()).isEqualTo("second");
    assertThat(done.epoch()).isGreaterThan(epoch);
    assertThat(done.unclean()).isTrue();
    expectLedBySecond();
    assertThat(holds(second, "k", "v")).isTrue();
  }

  @Test
  void promotionOfTheLeaderIsRefusedAndChangesNothing() {
    assertThat(join(first.published().node().promote(true, TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Refused.class);
    put(first, "k", "v");
  }

  @Test
  void promotionOfAnIsolatedFollowerIsRefusedNamingMissingNodes() {
    stopListening(first, third);
    ClusterChangeResult refused = join(second.published().node().promote(false, TIMEOUT_NANOS));
    assertThat(refused).isInstanceOf(ClusterChangeResult.Refused.class);
    ClusterChangeResult.Refused refusal = (ClusterChangeResult.Refused) refused;
    assertThat(refusal.reason()).contains(authority(first)).contains(authority(third));
    assertThat(refusal.votes()).isEqualTo(1);
    assertThat(refusal.needed()).isEqualTo(2);
    assertThat(second.published()).isInstanceOf(FollowerReplica.class);
  }

  @Test
  void switchoverMovesTheLeadershipToItsTarget() {
    put(first, "k", "v");
    long epoch = first.status().epoch();
    ClusterChangeResult moved = join(first.leader().switchOver("second", TIMEOUT_NANOS));
    assertThat(moved).isInstanceOf(ClusterChangeResult.Transferred.class);
    ClusterChangeResult.Transferred to = (ClusterChangeResult.Transferred) moved;
    assertThat(to.from()).isEqualTo("first");
    assertThat(to.to()).isEqualTo("second");
    assertThat(to.epoch()).isGreaterThan(epoch);
    assertThat(to.pausedNanos()).isPositive();
    expectLedBySecond();
    assertThat(holds(second, "k", "v")).isTrue();
  }

  @Test
  void switchoverAcceptsTheUrlOfItsTarget() {
    assertThat(join(first.leader().switchOver(second.url(), TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Transferred.class);
    expectLedBySecond();
  }

  @Test
  void switchoverToAnUnknownNodeChangesNothing() {
    assertThat(join(first.leader().switchOver("fourth", TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.UnknownTarget.class);
    put(first, "k", "v");
  }

  @Test
  void switchoverToAnUnreachableFollowerLeavesTheLeaderLeading() {
    stopListening(third);
    put(first, "k", "v", 1);
    ClusterChangeResult refused =
        join(first.leader().switchOver("third", TimeUnit.MILLISECONDS.toNanos(200)));
    assertThat(refused).isInstanceOf(ClusterChangeResult.Refused.class);
    put(first, "k", "w", 1);
  }

  @Test
  void writeDuringASwitchoverIsRedirectedToTheNewLeader() {
    LeaderReplica old = first.leader();
    CompletionStage<ClusterChangeResult> moved = old.switchOver("second", TIMEOUT_NANOS);
    ThreeNodes.RecordingWaiter during = new ThreeNodes.RecordingWaiter();
    old.write(ThreeNodes.request("k", "v", 1, during));
    assertThat(join(moved)).isInstanceOf(ClusterChangeResult.Transferred.class);
    assertThat(join(during.result)).isEqualTo("MOVED " + second.url());
    assertThat(old.store().newest(Key.of("k"))).isNull();
  }

  /** Like a request that a client thread passed to the leader before the leadership ended. */
  @Test
  void writeToAnEndedLeadershipIsRedirectedToTheNewLeader() {
    LeaderReplica old = first.leader();
    join(old.switchOver("second", TIMEOUT_NANOS));
    ThreeNodes.RecordingWaiter late = new ThreeNodes.RecordingWaiter();
    old.write(ThreeNodes.request("k", "v", 1, late));
    assertThat(join(late.result)).isEqualTo("MOVED " + second.url());
  }

  @Test
  void writesReachAllNodesAfterTwoSwitchovers() {
    join(first.leader().switchOver("second", TIMEOUT_NANOS));
    expectLedBySecond();
    put(second, "k", "v");
    join(second.leader().switchOver("first", TIMEOUT_NANOS));
    await().until(() -> first.serves() && second.isCaughtUp());
    put(first, "k", "w");
    for (LoopbackNode node : List.of(first, second, third)) {
      await().until(() -> holds(node, "k", "w"));
    }
  }

  @Test
  void endedLeadershipStillReportsItsStatus() {
    LeaderReplica old = first.leader();
    join(old.switchOver("second", TIMEOUT_NANOS));
    assertThat(join(old.status()).followers())
        .extracting(NodeStatus.FollowerStatus::id)
        .containsExactly("second", "third");
  }

  @Test
  void endedLeadershipRefusesASwitchover() {
    LeaderReplica old = first.leader();
    join(old.switchOver("second", TIMEOUT_NANOS));
    assertThat(join(old.switchOver("third", TIMEOUT_NANOS)))
        .isInstanceOf(ClusterChangeResult.Refused.class);
  }

  private void expectLedBySecond() {
    await().until(second::serves);
    await().until(() -> first.isCaughtUp() && third.isCaughtUp());
    for (LoopbackNode follower : List.of(first, third)) {
      await()
          .untilAsserted(
              () ->
                  assertThat(((FollowerReplica) follower.published()).leaderUrl())
                      .contains(second.url()));
    }
    await().until(() -> second.leader().notReadyReason().isEmpty());
    put(second, "after", "x");
    await().until(() -> holds(first, "after", "x") && holds(third, "after", "x"));
  }

  private static void stopListening(LoopbackNode... nodes) {
    for (LoopbackNode node : nodes) {
      node.cutOff();
    }
  }

  private static String authority(LoopbackNode node) {
    return node.url().substring("http://".length());
  }
}
