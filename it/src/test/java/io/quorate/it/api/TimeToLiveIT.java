package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Values expire on all nodes, whoever leads by then. */
final class TimeToLiveIT {

  /**
   * How far the leader's wall time may be ahead of the machine's. The leader reads the clock while
   * its leadership begins, but counts from the moment when that began.
   */
  private static final long CLOCK_MILLIS = 100;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void expiryDeletesAValueOnAllNodesUnderItsOwnVersion() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("stays", "value", "w=2&ttl=100ms").status()).isEqualTo(200);
    assertThat(leader.put("stays", "newer", "w=2").status()).isEqualTo(200);
    WriteResult expiring = leader.put("ends", "value", "w=2&ttl=300ms");
    long expiresAt = leader.read("ends", "").json().path("expires_at_ms").asLong();
    for (NodeHandle node : cluster.nodes()) {
      awaitExpiry(node, "ends");
      assertThat(System.currentTimeMillis() + CLOCK_MILLIS).isGreaterThanOrEqualTo(expiresAt);
    }

    Response delete = leader.writeReport(expiring.epoch() + "." + (expiring.version() + 1));
    assertThat(delete.json().path("key").asText()).isEqualTo("ends");
    assertThat(leader.status().path("last_version").asLong()).isEqualTo(expiring.version() + 1);
    Replicas.assertConverged(cluster);
    for (NodeHandle node : cluster.nodes()) {
      assertThat(node.client().value("stays", "consistency=local")).contains("newer");
    }
  }

  @Test
  void timeToLiveSurvivesARestartAndAPromotion() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeClient first = cluster.leader().client();
    assertThat(first.put("ends", "value", "w=1&ttl=3s").status()).isEqualTo(200);
    assertThat(first.put("lasts", "value", "w=2&ttl=3600s").status()).isEqualTo(200);
    long expiresAt = expiryOf(first, "ends");
    long laterExpiry = expiryOf(first, "lasts");

    cluster.leader().kill();
    cluster.leader().start();
    cluster.awaitLeader().awaitStreaming();
    assertThat(expiryOf(first, "lasts")).isEqualTo(laterExpiry);
    cluster.leader().kill();
    Cluster current = Leadership.promote(cluster, cluster.follower(1));

    for (NodeHandle node : current.nodes()) {
      if (node.isRunning()) {
        awaitExpiry(node, "ends");
        assertThat(System.currentTimeMillis() + CLOCK_MILLIS).isGreaterThanOrEqualTo(expiresAt);
        assertThat(expiryOf(node.client(), "lasts")).isEqualTo(laterExpiry);
      }
    }
    cluster.leader().start();
    current.awaitStreaming();
    Replicas.assertConverged(current);
  }

  private static long expiryOf(NodeClient node, String key) {
    return node.read(key, "consistency=local").json().path("expires_at_ms").asLong();
  }

  private static void awaitExpiry(NodeHandle node, String key) {
    Eventually.asserted(
        () -> assertThat(node.client().get(key, "consistency=local")).as(node.name()).isEmpty());
  }
}
