package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.WriteLoad;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Paginated key listings from real nodes. */
final class ListingIT {

  private static final int STABLE_KEYS = 300;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void convergedNodesListTheSameKeys() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    Map<String, String> expected = fill(cluster.leader().client());
    for (int i = 0; i < STABLE_KEYS; i += 2) {
      assertThat(cluster.leader().client().delete("stays/" + i, "w=1").status()).isEqualTo(200);
      expected.remove("stays/" + i);
    }
    Replicas.assertConverged(cluster);

    for (NodeHandle node : cluster.nodes()) {
      assertListed(node.client(), "consistency=local&prefix=stays%2F&limit=7", expected);
      assertListed(node.client(), "consistency=local&limit=1000", expected);
      assertListed(node.client(), "consistency=local&prefix=goes", Map.of());
    }
    assertListed(cluster.follower(1).client(), "limit=5", expected);
  }

  @Test
  void listingReturnsUntouchedKeysExactlyOnceDuringWrites() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    NodeClient leader = cluster.leader().client();
    Map<String, String> stays = fill(leader);
    Replicas.assertConverged(cluster);
    long seed = System.nanoTime();
    System.out.println("seed of the pages' sizes: " + seed);
    SplittableRandom random = new SplittableRandom(seed);
    WriteLoad.Shape others =
        new WriteLoad.Shape("stays/1", 2 * STABLE_KEYS, 2, Long.MAX_VALUE, List.of(1), 40, seed);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(leader, others, history)) {
      for (int round = 0; round < 30; round++) {
        load.awaitConfirmed(10);
        for (NodeHandle node : cluster.nodes()) {
          Map<String, String> listed =
              listAllPages(node.client(), "consistency=local&limit=" + random.nextInt(1, 50));
          Map<String, String> unwritten = new TreeMap<>(listed);
          unwritten.keySet().removeIf(key -> key.startsWith("stays/1"));
          Map<String, String> untouched = new TreeMap<>(stays);
          untouched.keySet().removeIf(key -> key.startsWith("stays/1"));
          assertThat(unwritten).as(node.name()).isEqualTo(untouched);
        }
      }
      load.stop();
    }
    Replicas.assertConverged(cluster);
    Map<String, String> atTheEnd = listAllPages(leader, "limit=1000");
    for (NodeHandle node : cluster.followers()) {
      assertListed(node.client(), "consistency=local&limit=33", atTheEnd);
    }
  }

  @Test
  void nodeThatMayNotServeReadsListsNothing() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    fill(cluster.leader().client());
    cluster.nodes().forEach(NodeHandle::kill);
    NodeHandle follower = cluster.follower(1);
    follower.start();
    assertUnavailable(follower.client().request("/v1/kv?consistency=local"), "caught up");
    assertUnavailable(follower.client().request("/v1/kv"), "leader");
    follower.kill();
    cluster.leader().start();
    assertUnavailable(cluster.leader().client().request("/v1/kv"), "");
    assertUnavailable(cluster.leader().client().request("/v1/kv?consistency=local"), "");
  }

  private static void assertUnavailable(Response response, String why) {
    assertThat(response.status()).as("%s", response).isEqualTo(503);
    assertThat(response.header("Retry-After")).isEqualTo("1");
    assertThat(response.detail()).contains(why);
  }

  /** Writes the keys. Returns the revision of each. */
  private static Map<String, String> fill(NodeClient leader) {
    Map<String, String> revisions = new TreeMap<>();
    for (int i = 0; i < STABLE_KEYS; i++) {
      WriteResult written = leader.put("stays/" + i, "value " + i, "w=1");
      assertThat(written.status()).isEqualTo(200);
      revisions.put("stays/" + i, written.revision());
    }
    return revisions;
  }

  private static void assertListed(NodeClient client, String query, Map<String, String> expected) {
    assertThat(listAllPages(client, query)).as(query).isEqualTo(expected);
  }

  /** Reads page after page, with each key once and in order. Returns the revision of each key. */
  private static Map<String, String> listAllPages(NodeClient client, String query) {
    Map<String, String> listed = new LinkedHashMap<>();
    String after = "";
    String last = "";
    while (true) {
      Response response = client.request("/v1/kv?" + query + "&after=" + after);
      assertThat(response.status()).as("%s", response).isEqualTo(200);
      JsonNode page = response.json();
      for (JsonNode one : page.path("keys")) {
        String key = one.path("key").asText();
        assertThat(key).as("all keys are ASCII").isGreaterThan(last);
        last = key;
        listed.put(key, one.path("epoch").asText() + "." + one.path("version").asText());
      }
      if (page.path("next").isNull()) {
        return listed;
      }
      after = URLEncoder.encode(page.path("next").asText(), StandardCharsets.UTF_8);
    }
  }
}
