package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Releases.Release;
import io.quorate.loadgen.history.History;
import java.util.Map;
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

  @ParameterizedTest
  @CsvSource({"B189245, manual", "C5182E6, automatic"})
  void rollingUpgradeAndDowngradeUnderLoadLoseNoConfirmedWrite(Release earlier, String failover) {
    Cluster cluster = Releases.start(nodes, earlier, earlier);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    History history = new History();
    Cluster led;
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        Readers readers = Readers.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(200);
      led = Releases.changeAll(cluster, Release.THIS);
      load.awaitConfirmed(200);
      assertThat(led.leader().client().status().path("followers"))
          .extracting(follower -> follower.path("replication_format").asInt())
          .containsExactly(8, 8);
      assertThat(led.nodes())
          .allSatisfy(
              node ->
                  assertThat(Leading.status(node).path("failover").asText()).isEqualTo(failover));
      Cluster upgraded = led;
      Eventually.asserted(
          () ->
              assertThat(upgraded.nodes())
                  .extracting(Leading::clusterId)
                  .containsOnly(Leading.clusterId(upgraded.leader()))
                  .allMatch(id -> id.matches("[0-9a-f]{16}")));
      led = Releases.changeAll(led, earlier);
      load.awaitConfirmed(200);
      load.stop();
      readers.stop();
    }
    assertThat(Leading.isUnclean(led.leader())).isFalse();
    Replicas.assertConverged(led);
    Histories.assertHolds(led, history);
  }

  /** Its nodes store whether they elect their leaders, which the first release does not know. */
  @Test
  void clusterMadeByThisReleaseGoesOnWithTheFirstOne() {
    Cluster cluster = Releases.start(nodes, Release.THIS, Release.THIS);
    assertThat(Leading.status(cluster.leader()).path("failover").asText()).isEqualTo("automatic");
    assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    NodeHandle old = Releases.node(nodes, "old", Release.B189245, Map.of());
    Response added = cluster.leader().client().changeMembers("add=" + old.url());
    assertThat(added.status()).isEqualTo(409);
    assertThat(added.detail()).contains("is of an earlier release");
    Cluster led = Releases.changeAll(cluster, Release.B189245);
    assertThat(led.leader().client().get("key", "").map(Held::value)).contains("value");
  }

  @ParameterizedTest
  @CsvSource({"B189245, THIS", "THIS, B189245", "C5182E6, THIS", "THIS, C5182E6"})
  void mixedClusterSupportsAllOperationsWhicheverReleaseLeads(Release leading, Release following) {
    Cluster cluster = Releases.start(nodes, leading, following);
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("lasts", "value", "w=2&ttl=3600s").status()).isEqualTo(200);
    assertThat(leader.put("ends", "value", "w=2&ttl=1s").status()).isEqualTo(200);
    assertThat(leader.put("gone", "value", "w=2").status()).isEqualTo(200);
    assertThat(leader.delete("gone", "w=2").status()).isEqualTo(200);
    Map<String, String> together = Map.of("one", "of two", "two", "of two");
    assertThat(leader.putTogether(together, "w=2").status()).isEqualTo(200);
    Response marked = leader.put("marked", "value", "w=2", "order-1");
    assertThat(leader.putIfMatch("marked", "newer", "w=2", marked.header("ETag")).status())
        .isEqualTo(200);
    assertThat(leader.putIfMatch("marked", "late", "w=2", marked.header("ETag")).status())
        .isEqualTo(412);
    Replicas.assertConverged(cluster);

    refillAfterDiskLoss(cluster, cluster.follower(2));
    Cluster led = Leading.promote(cluster, cluster.follower(1));
    led.awaitStreaming();
    refillAfterDiskLoss(led, cluster.leader());

    NodeClient next = led.leader().client();
    Response again = next.put("marked", "value", "w=2", "order-1");
    assertThat(again.header("ETag")).isEqualTo(marked.header("ETag"));
    assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
    for (NodeHandle node : led.nodes()) {
      Eventually.asserted(
          () -> assertThat(node.client().get("ends", "consistency=local")).isEmpty());
      assertThat(read(node, "lasts").path("expires_at_ms").asLong()).isPositive();
      assertThat(read(node, "marked").path("value").asText()).isEqualTo("newer");
      assertThat(read(node, "two").path("value").asText()).isEqualTo("of two");
      assertThat(node.client().get("gone", "consistency=local")).isEmpty();
    }
    Replicas.assertConverged(led);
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
