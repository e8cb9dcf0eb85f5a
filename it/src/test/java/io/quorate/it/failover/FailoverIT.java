package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.FakeWallClock;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes elect a new leader without an operator. */
@Tag("soak")
final class FailoverIT {

  /** The read lease of {@code ClusterPlan#withElections}. */
  private static final long READ_LEASE_NANOS = TimeUnit.SECONDS.toNanos(2);

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("smoke")
  void otherNodesElectALeaderWhenTheirsIsKilled() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(3).withElections());
    NodeHandle first = cluster.leader();
    assertThat(Leadership.status(first).path("failover").asText()).isEqualTo("automatic");
    Eventually.asserted(
        () -> assertThat(Leadership.status(first).path("spare_nodes").asInt()).isEqualTo(1));
    assertThat(first.client().put("key", "before", "w=1").status()).isEqualTo(200);

    first.kill();

    Cluster current = cluster.awaitLeader();
    assertThat(current.leader()).isNotEqualTo(first);
    assertThat(Leadership.isUnclean(current.leader())).isFalse();
    NodeClient leader = current.leader().client();
    assertThat(leader.value("key", "consistency=confirmed")).contains("before");
    assertThat(leader.put("key", "after", "w=2").status()).isEqualTo(200);
    first.start();
    current.awaitStreaming();
    Replicas.assertConverged(current);
  }

  @Test
  void currentLeaderAdoptsOnlyTheChangedVariablesOfTheConfiguredLeader() {
    Cluster cluster =
        nodes.processes(ClusterPlan.withDisks(3).withElections().with("MAX_DELAY_MS", "2"));
    NodeHandle first = cluster.leader();
    first.kill();
    NodeHandle next = cluster.awaitLeader().leader();
    assertThat(next.client().patchConfig("{\"write_quorum\":3,\"max_delay_ms\":7}").status())
        .isEqualTo(200);

    ((ProcessNode) first).setVariables(Map.of("MAX_DELAY_MS", "4"));
    first.start();

    Eventually.asserted(
        () -> {
          JsonNode status = Leadership.status(next);
          assertThat(status.path("write_quorum").asInt()).isEqualTo(3);
          assertThat(status.path("max_delay_ms").asDouble()).isEqualTo(4);
        });
  }

  /** The configuration that a node received from its leader survives a restart. */
  @Test
  void restartedNodesStillElectTheirLeader() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    cluster.awaitStreaming();
    cluster.nodes().forEach(NodeHandle::kill);
    cluster.followers().forEach(NodeHandle::start);
    Cluster current = cluster.awaitLeader();
    assertThat(current.leader().client().put("key", "value", "w=1").status()).isEqualTo(200);
  }

  @Test
  void leaderThatLostItsDiskRecoversTheFailoverModeOfItsCluster() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    NodeHandle emptied = cluster.leader();
    assertThat(emptied.client().put("key", "value", "w=2").status()).isEqualTo(200);
    emptied.kill();
    emptied.wipe();
    emptied.start();
    Cluster current = cluster.awaitSettled();
    assertThat(current.nodes())
        .allSatisfy(
            node ->
                Eventually.asserted(
                    () ->
                        assertThat(Leadership.status(node).path("failover").asText())
                            .isEqualTo("automatic")));
    assertThat(current.leader().client().value("key", "")).contains("value");
  }

  @Test
  void clusterInMemoryWaitsForAnOperator() {
    Cluster cluster = nodes.processes(ClusterPlan.of(1));
    assertThat(cluster.nodes())
        .allSatisfy(
            node ->
                assertThat(Leadership.status(node).path("failover").asText()).isEqualTo("manual"));
  }

  /** The election timeout uses the monotonic clock. */
  @Test
  void leaderStaysWhenItsWallClockJumps() {
    FakeWallClock clock = FakeWallClock.create(nodes.directory());
    clock.set(0);
    Cluster cluster =
        nodes.processes(clock.applyToLeader(ClusterPlan.withDisks(2).withElections()));
    for (long days : new long[] {-1_000, 1_000, 0}) {
      clock.set(TimeUnit.DAYS.toSeconds(days));
      LockSupport.parkNanos(2 * READ_LEASE_NANOS);
      assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    }
    assertThat(Leadership.epochOf(cluster.leader())).isEqualTo(1);
  }
}
