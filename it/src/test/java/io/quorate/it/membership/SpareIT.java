package io.quorate.it.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.WriteLoad;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes with SPARE_FOR replace lost nodes, without an operator. */
@Tag("soak")
final class SpareIT {

  private static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2).withElections().everywhere("LINK_TIMEOUT_MS", "4000");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("tls")
  void spareWaitsUntilANodeIsLostAndThenReplacesIt() {
    Cluster old = nodes.processes(PLAN);
    NodeHandle spare =
        nodes.joiningNode(
            PLAN.everywhere("SPARE_FOR", old.leader().url() + "," + old.follower(1).url()));
    Eventually.asserted(() -> assertThat(spare.printed()).contains("no node needs replacing"));
    assertThat(spare.client().readiness().status()).isEqualTo(503);
    assertThat(old.awaitSettled().leader().client().members()).hasSize(3);

    Cluster renewed = new ClusterView(spare, old.followers());
    History history = new History();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 50, 1, 1).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(old), shape, history)) {
      load.awaitConfirmed(30);
      long killedNanos = System.nanoTime();
      old.leader().kill();
      renewed.awaitLeader();
      assertIsVoterOnceReady(spare, renewed);
      assertThat(Duration.ofNanos(System.nanoTime() - killedNanos))
          .as("a node has five read leases to restart")
          .isGreaterThan(Duration.ofSeconds(10));
      load.awaitConfirmed(30);
      load.stop();
    }
    Replicas.assertConverged(renewed.awaitSettled());
    HistoryAssertions.assertConsistent(renewed, history);
  }

  @Test
  void nodeRemovedBeforeTheOldestRememberedEpochRejoinsWithItsOldData() {
    Cluster first = nodes.processes(PLAN);
    NodeHandle leader = first.leader();
    NodeHandle spare = nodes.joiningNode(PLAN.everywhere("SPARE_FOR", leader.url()));
    assertThat(leader.client().put("key", "old", "w=all").status()).isEqualTo(200);
    assertThat(leader.client().changeMembers("add=" + spare.url()).status()).isEqualTo(200);
    assertThat(leader.client().changeMembers("remove=" + spare.url()).status()).isEqualTo(200);
    Eventually.asserted(() -> assertThat(spare.client().readiness().detail()).contains("removed"));
    long forgotten = Leadership.epochOf(leader) + EpochState.MAX_ANCESTORS;
    while (Leadership.epochOf(leader) <= forgotten) {
      Cluster current = first.awaitSettled();
      current.leader().client().switchover(current.follower(1).url(), "");
    }
    assertThat(first.awaitSettled().leader().client().delete("key", "w=all").status())
        .isEqualTo(200);

    first.follower(2).kill();

    Cluster renewed = new ClusterView(leader, List.of(first.follower(1), spare));
    assertIsVoterOnceReady(spare, renewed);
    assertThat(spare.client().read("key", "consistency=local").status()).isEqualTo(404);
  }

  /**
   * Otherwise the lost learner would block all membership changes, and displace a healthy node when
   * it returns.
   */
  @Test
  void lostLearnerIsRemovedByASpareThatHasJoined() {
    ClusterPlan plan = Members.planWithLongTimeouts(1);
    Cluster cluster = nodes.processes(plan);
    NodeHandle leader = cluster.leader();
    NodeHandle spare = nodes.joiningNode(plan.everywhere("SPARE_FOR", leader.url()));
    Members.change(leader, "add=" + spare.url());
    Members.slowDownCatchUp(leader);
    NodeHandle learner = nodes.joiningNode(plan);
    leader
        .client()
        .changeMembers("add=" + learner.url() + "&remove=" + spare.url() + "&timeout=5s");
    Eventually.asserted(
        () -> assertThat(Members.members(leader)).contains("learner " + learner.url()));

    learner.kill();

    Eventually.asserted(
        Eventually.LIMIT.multipliedBy(2),
        () -> Members.assertFollowers(leader, cluster.follower(1), spare));
  }

  /**
   * The node may have been removed while it was partitioned, and without elections it would never
   * find out.
   */
  @Test
  void nodeWithManualFailoverPollsItsClusterWhenItsLeaderIsUnreachable() {
    ClusterPlan plan = PLAN.everywhere("FAILOVER", "manual");
    Cluster cluster = nodes.processes(plan);
    NodeHandle leader = cluster.leader();
    NodeHandle spare = nodes.joiningNode(plan.everywhere("SPARE_FOR", leader.url()));
    Members.change(leader, "add=" + spare.url());
    Eventually.asserted(() -> assertThat(spare.client().readiness().status()).isEqualTo(200));

    leader.kill();

    Eventually.asserted(
        () -> assertThat(spare.printed()).contains("SPARE_FOR: " + leader.url() + ": 503"));
  }

  private static void assertIsVoterOnceReady(NodeHandle spare, Cluster renewed) {
    Eventually.asserted(() -> assertThat(spare.client().readiness().status()).isEqualTo(200));
    assertThat(renewed.awaitLeader().leader().client().members())
        .extracting(member -> member.path("url").asText())
        .containsExactlyInAnyOrderElementsOf(
            renewed.nodes().stream().map(NodeHandle::url).toList());
  }
}
