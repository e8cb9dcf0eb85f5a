package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Graceful shutdown of nodes. */
@Tag("tls")
final class StoppingIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void nodeCompletesItsPendingWriteOnSigtermAndExitsWithStatus0() throws Exception {
    Cluster cluster =
        nodes.processes(
            ClusterPlan.of(1).with("MIN_DELAY_MS", "1000").with("MAX_DELAY_MS", "1000"));
    NodeClient leader = cluster.leader().client();
    CompletableFuture<WriteResult> inFlight =
        CompletableFuture.supplyAsync(() -> leader.put("key", "under way", "w=1"));
    Eventually.asserted(
        () -> assertThat(leader.status().path("last_version").asLong()).isEqualTo(1));

    cluster.leader().terminate();

    assertThat(inFlight.get(10, TimeUnit.SECONDS).status()).isEqualTo(200);
    assertThat(cluster.leader().awaitExit()).isZero();
    assertThat(cluster.follower(1).client().value("key", "consistency=local"))
        .contains("under way");
    cluster.follower(1).terminate();
    assertThat(cluster.follower(1).awaitExit()).isZero();
  }

  @Test
  void writeUnconfirmedWhenTheNodeStopsHasAnUnknownOutcome() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.of(1).with("STOP_TIMEOUT_MS", "200"));
    NodeClient leader = cluster.leader().client();
    cluster.follower(1).pause();
    CompletableFuture<WriteResult> inFlight =
        CompletableFuture.supplyAsync(() -> leader.put("key", "under way", "w=1&timeout=20s"));
    Eventually.asserted(
        () -> assertThat(leader.status().path("last_version").asLong()).isEqualTo(1));

    cluster.leader().terminate();

    WriteResult response = inFlight.get(10, TimeUnit.SECONDS);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.outcome()).isEqualTo("unknown");
    assertThat(cluster.leader().awaitExit()).isZero();
  }

  @Test
  void nodeStopsWhenItsStandardInputClosesIfConfigured() {
    ProcessNode node =
        nodes.process("follower", Map.of("ROLE", "follower", "EXIT_ON_STDIN_CLOSE", "true"));
    node.closeStandardInput();
    assertThat(node.awaitExit()).isZero();
  }
}
