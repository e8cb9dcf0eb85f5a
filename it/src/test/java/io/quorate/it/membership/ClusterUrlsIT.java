package io.quorate.it.membership;

import static io.quorate.it.membership.Members.planWithLongTimeouts;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.WriteLoad;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes that all have the same settings, as an orchestrator starts them. */
@Tag("soak")
final class ClusterUrlsIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** Each round stops the current leader. */
  @Test
  void equallyConfiguredNodesStartInAnyOrderAndHandOverWhenTheyStop() {
    Cluster cluster = identicalNodes(3);
    List<NodeHandle> order = new ArrayList<>(cluster.nodes());
    long seed = System.nanoTime();
    Collections.shuffle(order, new Random(seed));
    System.out.println(
        "seed of the order: " + seed + ": " + order.stream().map(NodeHandle::name).toList());
    order.forEach(NodeHandle::start);
    Cluster current = cluster.awaitSettled();
    assertThat(current.leader()).isSameAs(cluster.leader());

    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 20, 2, 1);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history)) {
      for (int round = 0; round < 2; round++) {
        load.awaitConfirmed(30);
        NodeHandle stopped = current.leader();
        stopped.terminate();
        assertThat(stopped.awaitExit()).isZero();
        assertThat(cluster.awaitLeader().leader()).isNotSameAs(stopped);
        load.awaitConfirmed(30);
        stopped.start();
        current = cluster.awaitSettled();
        assertThat(current.leader()).isNotSameAs(stopped);
      }
      load.stop();
      assertThat(load.failures()).isEmpty();
    }
    HistoryAssertions.assertConvergedAndConsistent(current, history);
  }

  /** Nodes with CLUSTER_URLS, none of them started. */
  private Cluster identicalNodes(int count) {
    ClusterPlan plan = planWithLongTimeouts(count - 1).everywhere("WRITE_QUORUM", "1");
    List<ProcessNode> identicalNodes =
        IntStream.rangeClosed(1, count)
            .mapToObj(number -> nodes.unstarted("node-" + number, plan))
            .toList();
    String urls = identicalNodes.stream().map(ProcessNode::url).collect(Collectors.joining(","));
    identicalNodes.forEach(
        node -> node.setVariables(Map.of("NODE_URL", node.url(), "CLUSTER_URLS", urls)));
    return new ClusterView(identicalNodes.get(0), List.copyOf(identicalNodes.subList(1, count)));
  }
}
