package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.WriteLoad;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Any node accepts any request, so clients need not follow redirects. */
final class ForwardingIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  private static ClusterPlan plan() {
    return ClusterPlan.withDisks(2).withElections();
  }

  /**
   * Each client uses a fixed node and follows no redirects. One of these nodes is the initial
   * leader.
   */
  @Test
  void noRequestFailsAtAnyNodeDuringSwitchovers() {
    Cluster current = nodes.processes(plan().everywhere("WRITE_TIMEOUT_MS", "5000"));
    History history = new History();
    List<WriteLoad> loads = new ArrayList<>();
    try {
      for (NodeHandle node : current.nodes()) {
        WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 3, 1, 2).withDeletes(10);
        loads.add(WriteLoad.start(node.client(), shape, history));
      }
      for (int round = 0; round < 3; round++) {
        loads.forEach(load -> load.awaitConfirmed(50));
        NodeHandle next = current.follower(1 + round % 2);
        NodeHandle recipient = current.nodes().get(round % 3); // not necessarily the leader
        Response moved = recipient.client().switchover(next.id(), "timeout=10s");
        assertThat(moved.status()).as("%s", moved).isEqualTo(200);
        current = current.ledBy(next);
        current.awaitStreaming();
      }
      loads.forEach(WriteLoad::stop);
      assertThat(loads).flatMap(WriteLoad::failures).isEmpty();
    } finally {
      loads.forEach(WriteLoad::close);
    }
    HistoryAssertions.assertConvergedAndConsistent(current, history);
  }

  @Test
  void removedNodeForwardsAndMakesItsClientsReconnect() {
    Cluster cluster = nodes.processes(plan().everywhere("WRITE_TIMEOUT_MS", "5000"));
    NodeClient leader = cluster.leader().client();
    NodeHandle removed = cluster.follower(2);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 10, 2, 1);
    try (WriteLoad load = WriteLoad.start(removed.client(), shape, new History())) {
      load.awaitConfirmed(10);
      assertThat(leader.changeMembers("remove=" + removed.url()).status()).isEqualTo(200);
      Eventually.asserted(
          () -> assertThat(removed.client().readiness().detail()).contains("removed"));
      load.awaitConfirmed(10);
      load.stop();
      assertThat(load.failures()).isEmpty();
    }
    assertThat(leader.put("late", "value", "w=1").status()).isEqualTo(200);
    Response read = removed.client().read("late", "consistency=local");
    assertThat(read.status()).as("%s", read).isEqualTo(200);
    assertThat(read.header("Connection")).isEqualTo("close");
  }

  @Test
  void requestWaitsForTheNextLeader() {
    Cluster cluster = nodes.processes(plan());
    NodeHandle first = cluster.leader();
    assertThat(first.client().put("key", "before", "w=2").status()).isEqualTo(200);
    first.kill();
    Response read = cluster.follower(1).client().read("key", "consistency=confirmed&timeout=20s");
    assertThat(read.status()).as("%s", read).isEqualTo(200);

    first.start();
    Cluster current = cluster.awaitSettled();
    current.leader().kill();
    WriteResult written = current.follower(1).client().put("key", "after", "w=1&timeout=20s");
    assertThat(written.status()).as("%s", written).isEqualTo(200);
  }
}
