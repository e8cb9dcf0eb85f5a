package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.EngineNetwork;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Timed;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader in a container is killed, or cut off while clients still reach it, and replaced. */
@OnContainers
@Tag("tls")
@Tag("tls-only")
final class ContainerPromotionIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  @Tag("soak")
  void killedLeaderReturnsInANewContainerAsAFollower() {
    ContainerCluster cluster = nodes.containers(ClusterPlan.withDisks(2), 1);
    ContainerNode old = cluster.leader();
    String container = old.containerId();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 60, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(200);
      old.kill();
      Cluster current = Leadership.promote(cluster, cluster.follower(2));
      load.awaitConfirmed(100);
      old.start();
      current.awaitStreaming();
      load.awaitConfirmed(100);
      load.stop();
      readers.stop();

      assertThat(old.containerId()).isNotEqualTo(container);
      assertThat(Leadership.isLeader(old)).isFalse();
      assertThat(Leadership.isUnclean(current.leader())).isFalse();
      HistoryAssertions.assertConvergedAndConsistent(current, history);
    }
  }

  @Test
  void isolatedLeaderStopsServingWithinItsReadLeaseAndLaterFollowsItsSuccessor() {
    ContainerCluster cluster = nodes.containers(ClusterPlan.withDisks(2), 1);
    EngineNetwork peerNetwork = cluster.peerNetworks().get(0);
    ContainerNode old = cluster.leader();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 60, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(200);
      old.disconnect(peerNetwork);
      Timed.run("confirmed reads stopped after", () -> awaitNoConfirmedReads(old));
      Cluster current = Leadership.promote(cluster, cluster.follower(1));
      assertThat(new RecordingWriter(old.client(), history).put("key-1", "cut off", "w=1").status())
          .isIn(503, 504);
      load.awaitConfirmed(100);
      assertThat(old.client().read("key-2", "").status()).isEqualTo(503);
      assertThat(old.client().read("key-2", "consistency=local").status()).isIn(200, 404);

      old.connect(peerNetwork);

      Timed.run("the old leader followed after", current::awaitStreaming);
      assertThat(Leadership.isLeader(old)).isFalse();
      WriteResult forwarded =
          new RecordingWriter(old.client(), history).put("key-1", "forwarded", "w=1");
      assertThat(forwarded.status()).isEqualTo(200);
      assertThat(forwarded.epoch()).isEqualTo(Leadership.epochOf(current.leader()));
      load.awaitConfirmed(100);
      load.stop();
      readers.stop();
      HistoryAssertions.assertConvergedAndConsistent(current, history);
    }
  }

  private static void awaitNoConfirmedReads(NodeHandle node) {
    Eventually.asserted(
        () ->
            assertThat(node.client().read("key-1", "consistency=confirmed").status())
                .isEqualTo(503));
  }

  @Test
  @Tag("soak")
  void clusterKeepsItsDataWhenAllContainersAreKilledAtOnce() {
    ContainerCluster cluster = nodes.containers(ClusterPlan.withDisks(2), 1);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 60, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history)) {
      load.awaitConfirmed(200);
      cluster.nodes().parallelStream().forEach(NodeHandle::kill);
      load.stop();
    }
    cluster.nodes().parallelStream().forEach(NodeHandle::start);
    Cluster current = cluster.awaitLeader();
    current.awaitStreaming();
    assertThat(current.leader()).isSameAs(cluster.leader());
    HistoryAssertions.assertConvergedAndConsistent(current, history);
  }
}
