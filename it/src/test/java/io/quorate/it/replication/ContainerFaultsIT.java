package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Timed;
import io.quorate.it.support.workload.FaultWorkload;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Of three follower containers, two are killed or paused at once, or all restart one by one. */
@OnContainers
@Tag("soak")
@Tag("tls-only")
final class ContainerFaultsIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void killedFollowersCatchUpInNewContainersWithEmptyDisks() {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(3), 1);
    List<ContainerNode> killed = List.of(cluster.follower(1), cluster.follower(3));
    List<String> incarnations = killed.stream().map(NodeHandle::incarnation).toList();
    try (FaultWorkload clients = FaultWorkload.start(cluster, 0, 1)) {
      clients.prepareForFault();
      killed.parallelStream().forEach(NodeHandle::kill);
      assertThat(killed).allMatch(node -> node.awaitExit() == 128 + 9);
      awaitLost(cluster, killed);
      clients.awaitFailureByAll("not_applied");
      clients.awaitConfirmed(200);

      Timed.run(
          "two followers restarted empty and caught up after",
          () -> {
            killed.parallelStream().forEach(NodeHandle::start);
            awaitStreaming(cluster, killed);
          });

      clients.awaitConfirmedByAll(20);
      assertThat(killed.stream().map(NodeHandle::incarnation))
          .doesNotContainAnyElementsOf(incarnations);
      clients.stopAndCheck();
    }
  }

  /**
   * The default quorum needs a paused follower, so back pressure may hold the other writes until
   * the leader detects the loss. With the default write timeout, none of them fails.
   */
  @Test
  void pausedFollowersCatchUpAfterTheyResume() {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(3), 1);
    List<ContainerNode> paused = List.of(cluster.follower(1), cluster.follower(3));
    List<String> incarnations = paused.stream().map(NodeHandle::incarnation).toList();
    try (FaultWorkload clients = FaultWorkload.start(cluster, 0, 1)) {
      clients.awaitConfirmed(200);
      paused.forEach(NodeHandle::pause);
      assertThat(paused)
          .allMatch(node -> Boolean.TRUE.equals(node.inspect().getState().getPaused()));
      awaitLost(cluster, paused);
      clients.awaitFailureByAll("unconfirmed");
      clients.awaitFailureByAll("not_applied");
      clients.awaitConfirmed(200);

      Timed.run(
          "two resumed followers caught up after",
          () -> {
            paused.forEach(NodeHandle::resume);
            awaitStreaming(cluster, paused);
          });

      clients.awaitConfirmedByAll(20);
      assertThat(paused.stream().map(NodeHandle::incarnation))
          .containsExactlyElementsOf(incarnations);
      clients.stopAndCheck();
    }
  }

  @Test
  void rollingRestartOfFollowersFailsNoWriteThatTwoCanConfirm() {
    ContainerCluster cluster = nodes.containers(FaultWorkload.plan(3), 1);
    try (FaultWorkload clients = FaultWorkload.start(cluster, 0, 1, 2)) {
      clients.prepareForFault();
      for (int number = 1; number <= 3; number++) {
        ContainerNode restarted = cluster.follower(number);
        String incarnation = restarted.incarnation();
        String container = restarted.containerId();

        Timed.run(
            restarted.name() + " was restarted and had caught up after",
            () -> {
              restarted.terminate();
              assertThat(restarted.awaitExit()).isZero();
              restarted.start();
              cluster.awaitState(restarted, "streaming");
            });

        clients.awaitConfirmedByAll(20);
        assertThat(restarted.containerId()).isNotEqualTo(container);
        assertThat(restarted.incarnation()).isNotEqualTo(incarnation);
      }
      clients.stopAndCheck();
    }
  }

  private static void awaitLost(Cluster cluster, List<ContainerNode> followers) {
    Timed.run(
        "the leader detected two lost followers after",
        () -> followers.forEach(follower -> cluster.awaitState(follower, "probing")));
  }

  private static void awaitStreaming(Cluster cluster, List<ContainerNode> followers) {
    followers.forEach(follower -> cluster.awaitState(follower, "streaming"));
  }
}
