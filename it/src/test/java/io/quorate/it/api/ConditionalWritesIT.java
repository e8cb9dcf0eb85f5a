package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compare-and-set by ETags, and read-your-writes, at any node. */
final class ConditionalWritesIT {

  private static final int CLIENTS = 20;
  private static final int INCREMENTS = 5;

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final HttpClient http = Access.client().build();

  @Test
  void concurrentClientsLoseNoIncrementOfASharedCounter() throws Exception {
    ProcessCluster cluster =
        nodes.processes(
            ClusterPlan.withDisks(2).with("MAX_DELAY_MS", "2").with("WRITE_QUORUM", "1"));
    assertThat(cluster.leader().client().put("counter", "0", "w=2").status()).isEqualTo(200);
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try {
      List<Callable<Integer>> all =
          IntStream.range(0, CLIENTS)
              .<Callable<Integer>>mapToObj(
                  client -> () -> increment(cluster.nodes().get(client % 3), INCREMENTS))
              .toList();
      int tries = 0;
      for (Future<Integer> client : clients.invokeAll(all)) {
        tries += client.get();
      }
      System.out.println(CLIENTS * INCREMENTS + " increments in " + tries + " tries");
    } finally {
      clients.shutdownNow();
    }
    assertThat(cluster.leader().client().value("counter", "")).contains("" + CLIENTS * INCREMENTS);
    Replicas.assertConverged(cluster);
  }

  /** Returns the number of attempts. */
  private int increment(NodeHandle node, int times) throws IOException, InterruptedException {
    String counter = node.url() + "/v1/kv/counter?consistency=confirmed";
    int tries = 0;
    for (int done = 0; done < times; tries++) {
      HttpResponse<String> read = send(Access.request(counter));
      if (read.statusCode() == 503) {
        // So many clients can delay heartbeats until the leader's read lease expires.
        Eventually.asserted(
            () -> {
              HttpResponse<String> retry = send(Access.request(counter));
              assertThat(retry.statusCode()).as(retry.body()).isEqualTo(200);
            });
        continue;
      }
      assertThat(read.statusCode()).as(read.body()).isEqualTo(200);
      String next = "" + (Integer.parseInt(read.body()) + 1);
      HttpResponse<String> written =
          send(
              Access.request(node.url() + "/v1/kv/counter")
                  .header("If-Match", read.headers().firstValue("ETag").orElseThrow())
                  .PUT(HttpRequest.BodyPublishers.ofString(next)));
      assertThat(written.statusCode()).as(written.body()).isIn(200, 412);
      done += written.statusCode() == 200 ? 1 : 0;
    }
    return tries;
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  @Test
  void writersReadTheirOwnWritesOnAnyNodeWithMinVersion() {
    ProcessCluster cluster =
        nodes.processes(
            ClusterPlan.withDisks(2).with("MIN_DELAY_MS", "20").with("MAX_DELAY_MS", "40"));
    for (int number = 0; number < 30; number++) {
      WriteResult written = cluster.leader().client().put("key", "value " + number, "w=0");
      String revision = written.epoch() + "." + written.version();
      for (NodeHandle node : cluster.nodes()) {
        assertThat(node.client().value("key", "consistency=local&min_version=" + revision))
            .as(node.name())
            .contains("value " + number);
      }
    }
    Response never = cluster.follower(1).client().read("key", "min_version=999.1&timeout=100ms");
    assertThat(never.status()).isEqualTo(504);
  }
}
