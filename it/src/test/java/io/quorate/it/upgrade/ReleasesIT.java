package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.command.ExitStatus;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.it.upgrade.Releases.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of this release and of an earlier one in one cluster. */
@ExtendWith(ReleasedJars.class)
final class ReleasesIT {

  /** More than the backlog holds. */
  private static final int VALUES = 50;

  private static final int VALUE_BYTES = 8 << 10;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("soak")
  void secondReleaseIsUpgradedAndDowngradedUnderLoad() {
    rollingUpgradeAndDowngradeUnderLoadLoseNoConfirmedWrite(Release.V0_2, "automatic");
  }

  @ParameterizedTest
  @Tag("soak")
  @CsvSource({"V1_0", "V1_1", "V1_2", "V1_3", "V1_4"})
  void olderClusterWithDefaultSettingsIsUpgradedAndDowngradedUnderLoad(Release earlier) {
    clusterWithDefaultSettingsIsUpgradedAndDowngradedUnderLoad(earlier);
  }

  @ParameterizedTest
  @CsvSource({"V0_1, manual"})
  @Tag("soak")
  void rollingUpgradeAndDowngradeUnderLoadLoseNoConfirmedWrite(Release earlier, String failover) {
    Cluster cluster = Releases.start(nodes, earlier, earlier);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    History history = new History();
    Cluster current;
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(200);
      current = Releases.changeAll(cluster, Release.THIS);
      load.awaitConfirmed(200);
      assertThat(current.leader().client().status().path("followers"))
          .extracting(follower -> follower.path("replication_format").asInt())
          .containsExactly(12, 12);
      JsonNode quorums = current.leader().client().status();
      assertThat(quorums.path("write_quorum").asInt()).isEqualTo(1);
      assertThat(quorums.path("min_write_quorum_mode").asText()).isEqualTo("fixed");
      assertThat(current.nodes())
          .allSatisfy(
              node ->
                  assertThat(Leadership.status(node).path("failover").asText())
                      .isEqualTo(failover));
      Cluster upgraded = current;
      Eventually.asserted(
          () ->
              assertThat(upgraded.nodes())
                  .extracting(Leadership::clusterId)
                  .containsOnly(Leadership.clusterId(upgraded.leader()))
                  .allMatch(id -> id.matches("[0-9a-f]{16}")));
      current = Releases.changeAll(current, earlier);
      load.awaitConfirmed(200);
      load.stop();
      readers.stop();
    }
    assertThat(Leadership.isUnclean(current.leader())).isFalse();
    HistoryAssertions.assertConvergedAndConsistent(current, history);
  }

  /** Default settings give the cluster a quorum policy and an ID, which both releases must keep. */
  @ParameterizedTest
  @CsvSource({"V1_5"})
  void clusterWithDefaultSettingsIsUpgradedAndDowngradedUnderLoad(Release earlier) {
    Cluster current = Releases.start(nodes, earlier, earlier, ClusterPlan.of(2));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4).withDeletes(20);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(current), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(current, shape, history)) {
      load.awaitConfirmed(200);
      JsonNode before = current.awaitSettled().leader().client().status();
      for (Release release : List.of(Release.THIS, earlier)) {
        current = Releases.changeAll(current, release);
        load.awaitConfirmed(200);
        current = current.awaitSettled();
        JsonNode after = current.leader().client().status();
        for (String field :
            List.of(
                "cluster_id",
                "write_quorum",
                "write_quorum_mode",
                "min_write_quorum_mode",
                "failover",
                "unclean")) {
          assertThat(after.required(field))
              .as("%s under %s", field, release)
              .isEqualTo(before.required(field));
        }
      }
      load.stop();
      readers.stop();
    }
    Replicas.assertConvergedUnderAnyLeader(current);
    HistoryAssertions.assertConsistent(current, history);
  }

  /** The earlier release's default is a majority of the followers, which is both of them. */
  @Test
  @Tag("soak")
  void upgradedClusterKeepsItsQuorumsUntilAnOperatorMakesThemAutomatic() {
    Cluster cluster =
        Releases.start(nodes, Release.V0_2, Release.V0_2, Releases.PLAN.with("WRITE_QUORUM", ""));
    String automatic = "{\"write_quorum\":\"auto\",\"min_write_quorum\":\"auto\"}";
    Releases.change(cluster, cluster.follower(1), Release.THIS);
    Cluster mixed = Leadership.promote(cluster, cluster.follower(1));
    mixed.awaitStreaming();
    NodeClient leader = mixed.leader().client();
    assertThat(leader.patchConfig(automatic).detail()).contains("is of an earlier release");

    mixed.followers().forEach(follower -> Releases.change(mixed, follower, Release.THIS));
    assertThat(leader.status().path("write_quorum").asInt()).isEqualTo(2);
    assertThat(leader.patchConfig(automatic).json().path("write_quorum").asInt()).isEqualTo(1);
    mixed.leader().kill();
    assertThat(mixed.awaitLeader().leader().client().put("key", "value", "").status())
        .isEqualTo(200);
  }

  /** The nodes persist their failover mode, which release 0.1 does not know. */
  @Test
  @Tag("soak")
  void clusterCreatedWithFixedQuorumsCanBeDowngradedToTheFirstRelease() {
    Cluster cluster =
        Releases.start(
            nodes, Release.THIS, Release.THIS, Releases.PLAN.everywhere("MIN_WRITE_QUORUM", "1"));
    assertThat(Leadership.status(cluster.leader()).path("failover").asText())
        .isEqualTo("automatic");
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    NodeHandle old = Releases.node(nodes, "old", Release.V0_1, Map.of());
    Response added = cluster.leader().client().changeMembers("add=" + old.url());
    assertThat(added.status()).isEqualTo(409);
    assertThat(added.detail()).contains("is of an earlier release");
    Cluster current = Releases.changeAll(cluster, Release.V0_1);
    assertThat(current.leader().client().value("key", "")).contains("value");
  }

  @ParameterizedTest
  @Tag("soak")
  @CsvSource({
    "V0_1, THIS",
    "THIS, V0_1",
    "V0_2, THIS",
    "THIS, V0_2",
    "V1_0, THIS",
    "THIS, V1_0",
    "V1_1, THIS",
    "THIS, V1_1",
    "V1_2, THIS",
    "THIS, V1_2",
    "V1_3, THIS",
    "THIS, V1_3",
    "V1_4, THIS",
    "THIS, V1_4"
  })
  void mixedClusterWithAnOlderReleaseSupportsAllOperations(Release leading, Release following) {
    mixedClusterSupportsAllOperationsWhicheverReleaseLeads(leading, following);
  }

  @ParameterizedTest
  @CsvSource({"V1_5, THIS", "THIS, V1_5"})
  void mixedClusterSupportsAllOperationsWhicheverReleaseLeads(Release leading, Release following) {
    Cluster cluster = Releases.start(nodes, leading, following);
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("lasts", "value", "w=2&ttl=3600s").status()).isEqualTo(200);
    assertThat(leader.put("ends", "value", "w=2&ttl=1s").status()).isEqualTo(200);
    assertThat(leader.put("gone", "value", "w=2").status()).isEqualTo(200);
    assertThat(leader.delete("gone", "w=2").status()).isEqualTo(200);
    Map<String, String> batch = Map.of("one", "of two", "two", "of two");
    assertThat(leader.putBatch(batch, "w=2").status()).isEqualTo(200);
    Response idempotent = leader.put("marked", "value", "w=2", "order-1");
    assertThat(leader.putIfMatch("marked", "newer", "w=2", idempotent.header("ETag")).status())
        .isEqualTo(200);
    assertThat(leader.putIfMatch("marked", "late", "w=2", idempotent.header("ETag")).status())
        .isEqualTo(412);
    Replicas.assertConverged(cluster);
    if (!leading.hasReports() || !following.hasReports()) {
      assertReportsNameOldNodes(cluster, leading == Release.THIS);
    }

    refillAfterDiskLoss(cluster, cluster.follower(2));
    Cluster current = Leadership.promote(cluster, cluster.follower(1));
    current.awaitStreaming();
    refillAfterDiskLoss(current, cluster.leader());

    NodeClient next = current.leader().client();
    Response again = next.put("marked", "value", "w=2", "order-1");
    assertThat(again.header("ETag")).isEqualTo(idempotent.header("ETag"));
    assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
    for (NodeHandle node : current.nodes()) {
      Eventually.asserted(
          () -> assertThat(node.client().get("ends", "consistency=local")).isEmpty());
      assertThat(read(node, "lasts").path("expires_at_ms").asLong()).isPositive();
      assertThat(read(node, "marked").path("value").asText()).isEqualTo("newer");
      assertThat(read(node, "two").path("value").asText()).isEqualTo("of two");
      assertThat(node.client().get("gone", "consistency=local")).isEmpty();
    }
    Replicas.assertConverged(current);
  }

  /** Any upgraded node gives reports, but only the leader knows who holds a key. */
  private static void assertReportsNameOldNodes(Cluster cluster, boolean leaderIsUpgraded) {
    Map<String, String> variables = Map.of("QUORATE_URL", cluster.follower(1).url());
    NodeHandle old = leaderIsUpgraded ? cluster.follower(1) : cluster.leader();
    Eventually.asserted(
        () ->
            assertThat(CommandRun.of(variables, "events").printedWith(ExitStatus.OK))
                .contains(old.id() + ", which is too old"));
    CommandRun holder = CommandRun.of(variables, "holder", "lasts");
    if (leaderIsUpgraded) {
      assertThat(holder.printedWith(ExitStatus.OK)).contains("lasts is held by");
    } else {
      assertThat(holder.printedWith(ExitStatus.FAILED)).contains("too old for this command");
    }
  }

  /** What the node holds of the key, as JSON. */
  private static JsonNode read(NodeHandle node, String key) {
    return node.client().read(key, "consistency=local").json();
  }

  /** The node loses its disk, and gets all its data back in a snapshot. */
  private static void refillAfterDiskLoss(Cluster cluster, NodeHandle follower) {
    follower.kill();
    follower.wipe();
    for (int value = 0; value < VALUES; value++) {
      String key = "big-" + value;
      assertThat(cluster.leader().client().put(key, "v".repeat(VALUE_BYTES), "w=1").status())
          .isEqualTo(200);
    }
    follower.start();
    cluster.awaitStreaming();
    Replicas.assertConverged(cluster);
  }
}
