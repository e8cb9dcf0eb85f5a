package io.quorate.it.failover;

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
import io.quorate.it.support.workload.Watcher;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With default settings, service continues while a majority of the nodes is left. */
final class AvailabilityIT {
  @RegisterExtension private final Nodes nodes = new Nodes();

  private Cluster start(int size, Map<String, String> variables) {
    return nodes.processes(
        new ClusterPlan(
            size - 1, Map.of(), variables, List.of(), ClusterPlan.of(0).heapMegabytes(), true));
  }

  private static void awaitTolerance(NodeHandle leader, int failures, String mode) {
    Eventually.asserted(
        () -> {
          JsonNode status = Leadership.status(leader);
          assertThat(status.path("failures_tolerated").asInt())
              .as("%s", status)
              .isEqualTo(failures);
          assertThat(status.path("min_write_quorum_mode").asText()).isEqualTo(mode);
        });
  }

  @Test
  void writesReadsWatchesAndExpiryContinueWhenTwoOfFiveNodesFail() {
    Cluster cluster = start(5, Map.of());
    NodeHandle first = cluster.leader();
    awaitTolerance(first, 2, "automatic");
    Eventually.asserted(
        () -> assertThat(first.printed()).contains("2 more nodes may fail: 5 of 5 nodes"));
    assertThat(first.client().put("key-kept", "before", "").status()).isEqualTo(200);
    assertThat(first.client().put("key-lock", "held", "w=all&ttl=2s").status()).isEqualTo(200);

    first.pause();
    cluster.follower(1).kill();
    Cluster current = cluster.awaitLeader();
    NodeClient leader = current.leader().client();
    assertThat(leader.value("key-kept", "")).contains("before");
    assertThat(leader.put("key-new", "after", "").status()).isEqualTo(200);
    try (Watcher watcher = new Watcher(List.of(current.leader()), current.leader())) {
      Eventually.asserted(
          () ->
              assertThat(watcher.events())
                  .extracting(event -> event.key() + "=" + event.value())
                  .contains("key-new=after", "key-lock=null"));
    }
    awaitTolerance(current.leader(), 0, "automatic");
    // The election ended while a request to the paused node was still in flight.
    assertThat(current.leader().printed()).doesNotContain("Exception");
  }

  @Test
  @Tag("soak")
  void smallQuorumLowersTheMinimumUntilAnOperatorFixesIt() {
    Cluster cluster = start(5, Map.of());
    NodeClient leader = cluster.leader().client();
    awaitTolerance(cluster.leader(), 2, "automatic");
    assertThat(leader.put("key", "by one", "w=1").status()).isEqualTo(200);
    awaitTolerance(cluster.leader(), 1, "lowered");

    assertThat(leader.patchConfig("{\"min_write_quorum\":2}").status()).isEqualTo(200);
    assertThat(leader.put("key", "refused", "w=1").status()).isEqualTo(400);
    cluster.nodes().forEach(NodeHandle::kill);
    cluster.followers().subList(1, 4).forEach(NodeHandle::start);
    NodeHandle next = cluster.awaitLeader().leader();
    assertThat(next.client().value("key", "")).contains("by one");
    assertThat(next.client().put("key", "refused", "w=1").status()).isEqualTo(400);
  }

  @Test
  @Tag("soak")
  void firstNodeWithoutWriteQuorumKeepsTheStoredOne() {
    Cluster cluster = start(3, Map.of());
    assertThat(cluster.leader().client().patchConfig("{\"write_quorum\":0}").status())
        .isEqualTo(200);
    Eventually.asserted(
        () ->
            cluster
                .nodes()
                .forEach(
                    node ->
                        assertThat(Leadership.status(node).path("write_quorum").asInt(-1))
                            .isZero()));
    cluster.leader().kill();
    cluster.leader().start();

    Cluster current = cluster.awaitSettled();
    assertThat(Leadership.status(current.leader()).path("write_quorum").asInt(-1)).isZero();
    assertThat(current.leader().client().put("key", "value", "w=all").status()).isEqualTo(200);
    Replicas.assertConverged(current);
  }

  @Test
  @Tag("soak")
  void misconfiguredNodeIsRefusedWithoutAnElection() {
    Cluster cluster = start(3, Map.of());
    NodeHandle spare = nodes.process("in-memory", Map.of());

    Response refused = cluster.leader().client().changeMembers("add=" + spare.url());
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.detail()).contains("LEASE_MS");
    assertThat(Leadership.epochOf(cluster.leader())).isEqualTo(1);
  }

  @Test
  @Tag("soak")
  void watchEndsOnALeaderThatHasLostItsFollowers() {
    Cluster cluster = start(3, Map.of("LINK_TIMEOUT_MS", "500"));
    try (Watcher watcher = new Watcher(List.of(cluster.leader()), cluster.leader())) {
      cluster.followers().forEach(NodeHandle::kill);
      Eventually.asserted(() -> assertThat(watcher.reconnects()).isPositive());
    }
  }
}
