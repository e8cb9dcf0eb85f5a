package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class QuorateClusterTest {
  @Test
  @Tag("slow")
  void dataSurvivesEveryWayToLoseTheLeader() {
    try (QuorateCluster cluster = QuorateCluster.start(3)) {
      cluster.client().put("k", "v");
      QuorateNode killed = cluster.killLeader();
      assertThat(cluster.leader()).isNotSameAs(killed);
      assertThat(cluster.followers()).hasSize(1);
      killed.start();
      cluster.awaitReady();
      assertThat(cluster.restartLeader().isRunning()).isTrue();
      assertThat(cluster.client().get("k").orElseThrow().text()).isEqualTo("v");
    }
  }

  @Test
  void closedClusterLeavesNoThreadsOrFiles() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    QuorateCluster cluster =
        QuorateCluster.builder(1).variable("CLUSTER_TOKEN", "0123456789abcdef").start();
    try (cluster) {
      cluster.client().put("k", "v");
      cluster.restartLeader();
      assertThat(cluster.client().get("k")).isPresent();
      cluster.client().snapshot(OutputStream.nullOutputStream());
    }

    assertThat(cluster.directory()).doesNotExist();
    assertThatThrownBy(cluster.nodes().get(0)::start).hasMessage("the cluster is closed");
    await()
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .extracting(Thread::getName)
                    // The pools that the JDK and all clients share.
                    .allMatch(
                        name ->
                            name.matches(
                                "(awaitility|ForkJoin|CompletableFuture|quorate-(?!node)).*")));
  }

  @Test
  void failedDiskStopsOnlyItsNodeAndFailsTheTest() {
    try (QuorateCluster other = QuorateCluster.start(1)) {
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      QuorateCluster cluster = QuorateCluster.start(1);
      // An interrupt closes the log's file channel at the next write.
      Thread.getAllStackTraces().keySet().stream()
          .filter(thread -> !before.contains(thread) && thread.getName().equals("log"))
          .forEach(Thread::interrupt);
      cluster.client().async().put("k", "v");

      await().until(() -> !cluster.nodes().get(0).isRunning());
      assertThatThrownBy(cluster::close).hasMessageContaining("its disk failed");
      assertThat(cluster.directory()).doesNotExist();
      assertThat(other.client().increment("k", 1)).isEqualTo(1);
    }
  }

  @Test
  void badSettingsAreNamed() {
    ClusterBuilder one = QuorateCluster.builder(1);
    assertThatThrownBy(() -> QuorateCluster.start(0)).hasMessageContaining("1 to 9 nodes");
    assertThatThrownBy(() -> one.variable("PORT", "1")).hasMessageStartingWith("PORT is set by");
    assertThatThrownBy(one.variable("FSINK", "never")::start)
        .hasMessageStartingWith("FSINK is not");
    assertThatThrownBy(one.variable("FSYNC", "often")::start).hasMessageStartingWith("FSYNC: got");
    assertThatThrownBy(one.variable("CLUSTER_TOKEN_FILE", "missing")::start)
        .hasMessageContaining("CLUSTER_TOKEN_FILE");
  }
}
