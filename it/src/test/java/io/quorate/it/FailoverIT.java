package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes elect a new leader without an operator. */
@Tag("soak")
final class FailoverIT {

  /** The lease of {@link ClusterPlan#electing}. */
  private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(2);

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Tag("smoke")
  void otherNodesElectALeaderWhenTheirsIsKilled() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(3).electing());
    NodeHandle first = cluster.leader();
    assertThat(Leading.status(first).path("failover").asText()).isEqualTo("automatic");
    Eventually.asserted(
        () -> assertThat(Leading.status(first).path("spare_nodes").asInt()).isEqualTo(1));
    assertThat(first.client().put("key", "before", "w=1").status()).isEqualTo(200);

    first.kill();

    Cluster current = cluster.awaitLeader();
    assertThat(current.leader()).isNotEqualTo(first);
    assertThat(Leading.isUnclean(current.leader())).isFalse();
    NodeClient leader = current.leader().client();
    assertThat(leader.get("key", "consistency=confirmed").map(Held::value)).contains("before");
    assertThat(leader.put("key", "after", "w=2").status()).isEqualTo(200);
    first.start();
    current.awaitStreaming();
    Replicas.assertConverged(current);
  }

  @Test
  void currentLeaderAdoptsTheSettingsOfTheConfiguredLeaderWhenThatRestarts() {
    Cluster cluster =
        nodes.processes(ClusterPlan.withDisks(3).electing().with("MAX_DELAY_MS", "2"));
    NodeHandle first = cluster.leader();
    first.kill();
    NodeHandle next = cluster.awaitLeader().leader();
    assertThat(next.client().patchConfig("{\"write_quorum\":3,\"max_delay_ms\":7}").status())
        .isEqualTo(200);

    first.start();

    Eventually.asserted(
        () -> {
          JsonNode status = Leading.status(next);
          assertThat(status.path("write_quorum").asInt()).isEqualTo(1);
          assertThat(status.path("max_delay_ms").asDouble()).isEqualTo(2);
        });
  }

  /** The configuration that a node received from its leader survives a restart. */
  @Test
  void restartedNodesStillElectTheirLeader() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).electing());
    cluster.awaitStreaming();
    cluster.nodes().forEach(NodeHandle::kill);
    cluster.followers().forEach(NodeHandle::start);
    Cluster current = cluster.awaitLeader();
    assertThat(current.leader().client().put("key", "value", "w=1").status()).isEqualTo(200);
  }

  @Test
  void leaderThatLostItsDiskRecoversTheFailoverModeOfItsCluster() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).electing());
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
                        assertThat(Leading.status(node).path("failover").asText())
                            .isEqualTo("automatic")));
    assertThat(current.leader().client().get("key", "").map(Held::value)).contains("value");
  }

  @Test
  void clusterInMemoryWaitsForAnOperator() {
    Cluster cluster = nodes.processes(ClusterPlan.of(1));
    assertThat(cluster.nodes())
        .allSatisfy(
            node -> assertThat(Leading.status(node).path("failover").asText()).isEqualTo("manual"));
  }

  /** The election timeout uses the monotonic clock. */
  @Test
  void leaderStaysWhenItsWallClockJumps() {
    SetWallClock clock = SetWallClock.make(nodes.directory());
    clock.set(0);
    Cluster cluster = nodes.processes(clock.ofTheLeader(ClusterPlan.withDisks(2).electing()));
    for (long days : new long[] {-1_000, 1_000, 0}) {
      clock.set(TimeUnit.DAYS.toSeconds(days));
      LockSupport.parkNanos(2 * LEASE_NANOS);
      assertThat(cluster.leader().client().put("key", "value", "w=2").status()).isEqualTo(200);
    }
    assertThat(Leading.epochOf(cluster.leader())).isEqualTo(1);
  }
}
