package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Leadership is handed over on request. */
final class SwitchoverIT {

  private static final String TIMEOUT = "timeout=10s";

  /** {@code ForwardingIT} covers switchovers with followers that forward. */
  private static final ClusterPlan REDIRECTING =
      ClusterPlan.withDisks(2)
          .everywhere("WRITE_TIMEOUT_MS", "5000")
          .everywhere("FOLLOWER_WRITES", "redirect");

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  void writesThatFollowRedirectsSurviveASwitchoverAndBack() {
    Cluster cluster = nodes.processes(REDIRECTING);
    NodeHandle first = cluster.leader();
    NodeHandle second = cluster.follower(2);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(200);
      switchOver(first, second, second.id());
      load.awaitConfirmed(200);
      Cluster current = cluster.ledBy(second);
      current.awaitStreaming();
      for (NodeHandle follower : current.followers()) {
        WriteResult redirected = follower.client().put("key-1", "to a follower", "w=1");
        assertThat(redirected.status()).as(follower.name()).isEqualTo(307);
        assertThat(redirected.location()).startsWith(second.url());
      }
      switchOver(second, first, first.url());
      load.awaitConfirmed(200);
      load.stop();
      readers.stop();
      assertThat(load.failures()).isEmpty();
    }
    assertThat(Leadership.isUnclean(first)).isFalse();
    cluster.awaitStreaming();
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
  }

  private static void switchOver(NodeHandle from, NodeHandle to, String target) {
    long startNanos = System.nanoTime();
    Response response = from.client().switchover(target, TIMEOUT);
    long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    assertThat(response.status()).as("%s", response).isEqualTo(200);
    JsonNode moved = response.json();
    System.out.println("switchover under load: " + moved);
    assertThat(moved.path("from").asText()).isEqualTo(from.id());
    assertThat(moved.path("to").asText()).isEqualTo(to.id());
    assertThat(moved.path("epoch").asLong()).isEqualTo(Leadership.epochOf(to));
    assertThat(moved.path("paused_ms").asLong()).isBetween(0L, tookMillis);
    Eventually.asserted(() -> assertThat(Leadership.isReadyLeader(to)).as(to.name()).isTrue());
    assertThat(Leadership.isLeader(from)).isFalse();
  }

  /** Each client sends a write at a time to a node, and follows redirects. */
  @Test
  @Tag("soak")
  void noWriteFailsDuringSwitchovers() {
    Cluster current = nodes.processes(REDIRECTING);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 8, 1);
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(current), shape, history)) {
      for (int round = 0; round < 10; round++) {
        load.awaitConfirmed(100);
        NodeHandle next = current.follower(1);
        assertThat(current.leader().client().switchover(next.id(), TIMEOUT).status())
            .isEqualTo(200);
        current = current.ledBy(next);
        current.awaitStreaming();
      }
      load.stop();
      assertThat(load.failures()).isEmpty();
    }
    HistoryAssertions.assertConsistent(current, history);
  }

  /** The switchover's timeout outlasts the client, so only an immediate refusal reaches it. */
  @Test
  void switchoverWithTooFewReachableVotersIsRefusedAtOnce() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(4));
    cluster.awaitStreaming();
    for (int down = 3; down <= 4; down++) {
      cluster.follower(down).kill();
      cluster.awaitState(cluster.follower(down), "probing");
    }
    Response refused =
        cluster.leader().client().switchover(cluster.follower(1).id(), "timeout=3600s");
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.detail()).contains("too few nodes can be reached");
    assertThat(cluster.leader().client().put("key", "value", "w=1").status()).isEqualTo(200);
  }

  @Test
  void leaderRefusesASwitchoverToANodeThatCannotLeadAndKeepsServing() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("key", "before", "w=2").status()).isEqualTo(200);

    assertThat(leader.switchover("nobody:1", TIMEOUT).status()).isEqualTo(400);
    assertThat(cluster.follower(1).client().switchover("nobody:1", TIMEOUT).status())
        .isEqualTo(400);

    NodeHandle down = cluster.follower(2);
    down.kill();
    cluster.awaitState(down, "probing");
    Response refused = leader.switchover(down.id(), "timeout=1s");
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.detail()).isNotBlank();
    assertThat(Leadership.isReadyLeader(cluster.leader())).isTrue();
    assertThat(leader.put("key", "after", "w=1").status()).isEqualTo(200);
    assertThat(leader.value("key", "consistency=confirmed")).contains("after");
    down.start();
    cluster.awaitStreaming();
    Replicas.assertConverged(cluster);
  }
}
