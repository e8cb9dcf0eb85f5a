package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A follower takes over leadership from a leader that is gone. */
final class PromotionIT {

  private static final String TIMEOUT = "timeout=20s";

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  void promotedFollowerHoldsAllConfirmedWritesAndTheOldLeaderFollowsIt() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle old = cluster.leader();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    Cluster current;
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(300);
      old.kill();
      current = Leadership.promote(cluster, cluster.follower(2));
      load.awaitConfirmed(100);
      old.start();
      current.awaitStreaming();
      load.awaitConfirmed(100);
      readers.awaitReads(old, 20);
      load.stop();
      readers.stop();
    }
    assertThat(Leadership.isLeader(old)).isFalse();
    assertThat(Leadership.isUnclean(current.leader())).isFalse();
    Response refused = current.leader().client().promote(TIMEOUT);
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.detail()).contains("leads");
    for (NodeHandle follower : current.followers()) {
      WriteResult forwarded =
          new RecordingWriter(follower.client(), history)
              .put("key-1", "through " + follower.name(), "w=1");
      assertThat(forwarded.status()).as(follower.name()).isEqualTo(200);
      assertThat(forwarded.epoch()).isEqualTo(Leadership.epochOf(current.leader()));
    }
    HistoryAssertions.assertConvergedAndConsistent(current, history);

    assertPersistedRolesOutrankConfiguredOnes(current, old);
    HistoryAssertions.assertConsistent(current, history);
  }

  /**
   * After a restart the node with ROLE=leader follows, and one with ROLE=follower leads by itself.
   */
  private static void assertPersistedRolesOutrankConfiguredOnes(Cluster current, NodeHandle old) {
    long epoch = Leadership.epochOf(current.leader());
    current.nodes().parallelStream().forEach(NodeHandle::kill);
    current.nodes().parallelStream().forEach(NodeHandle::start);
    Cluster again = current.awaitLeader();
    assertThat(again.leader()).isSameAs(current.leader()).isNotSameAs(old);
    assertThat(Leadership.epochOf(again.leader())).isGreaterThan(epoch);
    again.awaitStreaming();
    Replicas.assertConverged(again);
  }

  @Test
  void oldLeaderDropsWritesThatItsSuccessorDoesNotHold() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle old = cluster.leader();
    RecordingWriter writer = new RecordingWriter(old.client(), new History());
    assertThat(writer.put("both", "confirmed", "w=2").status()).isEqualTo(200);
    cluster.followers().forEach(NodeHandle::kill);
    assertThat(writer.put("both", "of the leader alone", "w=0").status()).isEqualTo(200);
    assertThat(writer.put("alone", "of the leader alone", "w=0").status()).isEqualTo(200);
    old.kill();
    cluster.followers().parallelStream().forEach(NodeHandle::start);

    Cluster current = Leadership.promote(cluster, cluster.follower(1));
    old.start();
    current.awaitStreaming();

    Replicas.assertConverged(current);
    for (NodeHandle node : current.nodes()) {
      assertThat(node.client().get("alone", "consistency=local")).isEmpty();
      assertThat(node.client().value("both", "consistency=local"))
          .as(node.name())
          .contains("confirmed");
    }
  }

  @Test
  void promotionThatCouldLoseWritesNeedsForceAndLeavesTheClusterUnclean() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(3));
    assertThat(cluster.leader().client().put("key", "value", "w=3").status()).isEqualTo(200);
    List<NodeHandle> gone = List.of(cluster.leader(), cluster.follower(3));
    gone.forEach(NodeHandle::kill);
    NodeHandle promoted = cluster.follower(1);

    Response refused = promoted.client().promote("timeout=1s");

    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.json().path("needed").asInt()).as("%s", refused).isEqualTo(3);
    assertThat(refused.json().path("grants").asInt()).as("%s", refused).isEqualTo(2);
    assertThat(refused.detail())
        .contains(gone.stream().map(node -> node.id() + " does not respond").toList())
        .endsWith("without them, confirmed writes that only they hold could be lost");
    assertThat(Leadership.isLeader(promoted)).isFalse();

    Response forced = promoted.client().promote("force=true&" + TIMEOUT);

    assertThat(forced.status()).as("%s", forced).isEqualTo(200);
    assertThat(forced.json().path("unclean").asBoolean()).isTrue();
    assertThat(Leadership.isUnclean(promoted)).isTrue();
    assertThat(promoted.client().put("key", "by the forced leader", "w=1").status()).isEqualTo(200);
    gone.parallelStream().forEach(NodeHandle::start);
    Cluster current = cluster.ledBy(promoted);
    current.awaitStreaming();
    promoted.kill();
    promoted.start();
    assertThat(cluster.awaitLeader().leader()).isSameAs(promoted);
    current.awaitStreaming();
    assertThat(current.nodes()).allMatch(Leadership::isUnclean);
    Replicas.assertConverged(current);
  }

  /** Checks that the history checker finds what a forced promotion can lose. */
  @Test
  @Tag("soak")
  void checkerFindsAConfirmedWriteLostByAForcedPromotion() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeHandle behind = cluster.follower(1);
    NodeHandle wiped = cluster.follower(2);
    RecordingWriter writer = new RecordingWriter(cluster.leader().client(), history);
    assertThat(writer.put("key", "of both", "w=2").status()).isEqualTo(200);
    behind.kill();
    assertThat(writer.put("key", "of the other", "w=1").status()).isEqualTo(200);
    cluster.leader().kill();
    wiped.kill();
    wiped.wipe();
    List.of(behind, wiped).parallelStream().forEach(NodeHandle::start);

    Response forced = behind.client().promote("force=true&" + TIMEOUT);

    assertThat(forced.status()).as("%s", forced).isEqualTo(200);
    assertThat(forced.json().path("unclean").asBoolean()).isTrue();
    cluster.leader().start();
    Cluster current = cluster.ledBy(behind);
    current.awaitStreaming();
    Replicas.assertConverged(current);
    assertThatThrownBy(() -> HistoryAssertions.assertConsistent(current, history))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(Promise.KEPT + ": a confirmed write is lost")
        .hasMessageContaining("of the other");
  }

  @Test
  void atMostOneOfTwoFollowersPromotedAtOnceLeads() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 20, 4, 1, 2);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(100);
      cluster.leader().kill();
      List<CompletableFuture<Response>> promotions =
          cluster.followers().stream()
              .map(node -> CompletableFuture.supplyAsync(() -> node.client().promote(TIMEOUT)))
              .toList();
      List<Response> responses = promotions.stream().map(CompletableFuture::join).toList();
      System.out.println("two promotions at once: " + responses);
      assertThat(responses)
          .filteredOn(response -> response.status() == 200)
          .extracting(response -> response.json().path("epoch").asLong())
          .doesNotHaveDuplicates();
      Cluster current = onlyLeader(cluster, responses);
      load.awaitConfirmed(100);
      cluster.leader().start();
      current.awaitStreaming();
      load.stop();
      readers.stop();
      HistoryAssertions.assertConvergedAndConsistent(current, history);
    }
  }

  /** If the candidates yielded to each other, neither leads, and one is promoted again. */
  private static Cluster onlyLeader(Cluster cluster, List<Response> responses) {
    if (responses.stream().noneMatch(response -> response.status() == 200)) {
      assertThat(cluster.followers()).noneMatch(Leadership::isReadyLeader);
      return Leadership.promote(cluster, cluster.follower(1));
    }
    Cluster current = cluster.awaitLeader();
    assertThat(cluster.followers().stream().filter(NodeHandle::isRunning))
        .filteredOn(Leadership::isReadyLeader)
        .hasSize(1);
    return current;
  }

  @Test
  void forcedPromotionInAClusterWithoutDisksIsUnclean() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2).with("WRITE_QUORUM", "2"));
    assertThat(Leadership.isUnclean(cluster.leader())).isFalse();
    assertThat(cluster.leader().client().put("key", "kept", "").status()).isEqualTo(200);
    cluster.leader().kill();
    NodeHandle promoted = cluster.follower(1);

    Response response = promoted.client().promote("force=true&" + TIMEOUT);

    assertThat(response.status()).as("%s", response).isEqualTo(200);
    assertThat(response.json().path("unclean").asBoolean()).isTrue();
    assertThat(Leadership.isUnclean(promoted)).isTrue();
    assertThat(promoted.client().value("key", "consistency=confirmed"))
        .isEqualTo(Optional.of("kept"));
    assertThat(promoted.client().put("key", "by the next", "w=1").status()).isEqualTo(200);
  }
}
