package io.quorate.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.it.upgrade.Releases.Release;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of this release and of the last one in one cluster. */
@ExtendWith(ReleasedJars.class)
final class ReleasesIT {

  /** More than the backlog holds. */
  private static final int VALUES = 50;

  private static final int VALUE_BYTES = 8 << 10;

  /** The fields of the status in which the last release's clients look for features. */
  private static final List<String> FEATURES =
      List.of("sequenced_writes", "transactions", "write_lists");

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** Default settings give the cluster a quorum policy and an ID, which both releases must keep. */
  @Test
  @Timeout(900)
  void clusterUnderLoadIsUpgradedGrowsWhileMixedAndIsDowngraded() throws IOException {
    ClusterPlan plan = ClusterPlan.of(2);
    Cluster current = Releases.start(nodes, Releases.LAST, Releases.LAST, plan);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4).withDeletes(20);
    History history = new History();
    try (var clients = new ReleasedClients(current, nodes.directory().resolve("clients"));
        WriteLoad load = WriteLoad.start(ClusterClient.of(current), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(current, shape, history)) {
      Map<String, String> settings = settings(current);
      Consumer<Cluster> assertServes =
          cluster -> {
            load.awaitConfirmed(200);
            clients.awaitProgress();
            assertThat(settings(cluster)).isEqualTo(settings);
          };
      assertServes.accept(current);

      NodeHandle old = current.leader();
      NodeHandle upgraded = current.follower(1);
      Releases.change(current, upgraded, Release.THIS);
      current = Releases.add(nodes, Releases.switchOver(current, old), Release.THIS, plan);
      assertServes.accept(current);

      current = Releases.add(nodes, Releases.switchOver(current, upgraded), Releases.LAST, plan);
      assertServes.accept(current);

      for (Release release : List.of(Release.THIS, Releases.LAST)) {
        current = Releases.changeAll(current, release);
        assertServes.accept(current);
      }
      clients.stop();
      load.stop();
      readers.stop();
    }
    Replicas.assertConvergedUnderAnyLeader(current);
    HistoryAssertions.assertConsistent(current, history);
  }

  /** What no change of release may alter, including the features that released clients look for. */
  private static Map<String, String> settings(Cluster cluster) {
    JsonNode status = cluster.awaitSettled().leader().client().status();
    Stream<String> settings =
        Stream.of(
            "cluster_id", "write_quorum_mode", "min_write_quorum_mode", "failover", "unclean");
    return Stream.concat(settings, FEATURES.stream())
        .collect(Collectors.toMap(field -> field, field -> status.required(field).asText()));
  }

  @ParameterizedTest
  @CsvSource({"V2_0, THIS", "THIS, V2_0"})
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
    assertForwards(cluster.follower(1).client().forwarding(), leader);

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

  /** The follower forwards writes with their options, and confirms reads with the leader. */
  private static void assertForwards(NodeClient follower, NodeClient leader) {
    String query = "w=2&zones=1&ttl=1h&grace=1m";
    assertThat(follower.put("forwarded", "first", query).status()).isEqualTo(200);
    assertThat(leader.value("forwarded", "")).contains("first");
    assertThat(leader.put("forwarded", "second", "w=1").status()).isEqualTo(200);
    assertThat(follower.value("forwarded", "")).contains("second");
    Response last = follower.request("/v1/kv?end=g&reverse=true&limit=1");
    assertThat(last.json().findValuesAsText("key")).containsExactly("forwarded");
    assertThat(follower.putIfMatch("forwarded", "late", "", "\"1.1\"").status()).isEqualTo(412);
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
