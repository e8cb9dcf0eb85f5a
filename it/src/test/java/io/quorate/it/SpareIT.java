package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.loadgen.history.History;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes with SPARE_FOR take the places of lost ones, without an operator. */
final class SpareIT {

  private static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2).electing().everywhere("LINK_TIMEOUT_MS", "4000");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("both")
  void spareWaitsUntilANodeIsLostAndThenTakesItsPlace() {
    ClusterPlan plan = PLAN.everywhere("FOLLOWER_WRITES", "forward");
    Cluster old = nodes.processes(plan);
    NodeHandle spare =
        nodes.newcomer(
            plan.everywhere("SPARE_FOR", old.leader().url() + "," + old.follower(1).url()));
    Eventually.asserted(() -> assertThat(spare.printed()).contains("no place is free"));
    assertThat(spare.client().readiness().status()).isEqualTo(503);
    assertThat(old.awaitSettled().leader().client().members()).hasSize(3);

    Cluster renewed = new LedBy(spare, old.followers());
    History history = new History();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 50, 1, 1).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(old), shape, history)) {
      load.awaitConfirmed(30);
      old.leader().kill();
      renewed.awaitLeader();
      assertCountsOnceReady(spare, renewed);
      load.awaitConfirmed(30);
      load.stop();
    }
    Replicas.assertConverged(renewed.awaitSettled());
    Histories.assertHolds(renewed, history);
  }

  @Test
  void nodeThatLeftMoreEpochsAgoThanAreRememberedComesBackWithItsOldData() {
    Cluster first = nodes.processes(PLAN);
    NodeHandle leader = first.leader();
    NodeHandle spare = nodes.newcomer(PLAN.everywhere("SPARE_FOR", leader.url()));
    assertThat(leader.client().put("key", "old", "w=all").status()).isEqualTo(200);
    assertThat(leader.client().changeMembers("add=" + spare.url()).status()).isEqualTo(200);
    assertThat(leader.client().changeMembers("remove=" + spare.url()).status()).isEqualTo(200);
    Eventually.asserted(() -> assertThat(spare.client().readiness().detail()).contains("removed"));
    long forgotten = Leading.epochOf(leader) + EpochState.MOST_ANCESTORS;
    while (Leading.epochOf(leader) <= forgotten) {
      Cluster led = first.awaitSettled();
      led.leader().client().switchover(led.follower(1).url(), "");
    }
    assertThat(first.awaitSettled().leader().client().delete("key", "w=all").status())
        .isEqualTo(200);

    first.follower(2).kill();

    Cluster renewed = new LedBy(leader, List.of(first.follower(1), spare));
    assertCountsOnceReady(spare, renewed);
    assertThat(spare.client().read("key", "consistency=local").status()).isEqualTo(404);
  }

  private static void assertCountsOnceReady(NodeHandle spare, Cluster renewed) {
    Eventually.asserted(() -> assertThat(spare.client().readiness().status()).isEqualTo(200));
    assertThat(renewed.awaitLeader().leader().client().members())
        .extracting(member -> member.path("url").asText())
        .containsExactlyInAnyOrderElementsOf(
            renewed.nodes().stream().map(NodeHandle::url).toList());
  }
}
