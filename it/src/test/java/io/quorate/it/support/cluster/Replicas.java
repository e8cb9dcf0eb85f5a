package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.util.Eventually;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Asserts that the nodes of a cluster hold the same data, by the leader's convergence check or by
 * reading each node.
 */
public final class Replicas {

  private Replicas() {}

  /** Asserts that the leader's convergence check succeeds, and returns its result. */
  public static JsonNode assertConverged(Cluster cluster) {
    JsonNode proof = cluster.leader().client().convergence("20s");
    assertProves(proof, cluster);
    return proof;
  }

  /**
   * The same after faults, which can cause an election even once they have ended. Repeats a check
   * that gave no verdict, but never one that found a difference.
   */
  public static void assertConvergedUnderAnyLeader(Cluster cluster) {
    AtomicReference<JsonNode> proof = new AtomicReference<>(MissingNode.getInstance());
    Eventually.asserted(
        () -> {
          Response response = cluster.awaitSettled().leader().client().request("/v1/convergence");
          assertThat(response.json().hasNonNull("converged")).as("%s", response).isTrue();
          proof.set(response.json());
        });
    assertProves(proof.get(), cluster);
  }

  private static void assertProves(JsonNode proof, Cluster cluster) {
    assertThat(proof.path("converged").toString()).as("%s", proof).isEqualTo("true");
    assertThat(proof.path("keys").asLong()).as("%s", proof).isPositive();
    assertThat(proof.path("followers")).as("%s", proof).hasSameSizeAs(cluster.followers());
    for (JsonNode follower : proof.path("followers")) {
      assertThat(follower.path("digest")).isEqualTo(proof.path("digest"));
    }
    cluster.awaitReady();
  }

  /**
   * Asserts that each node returns exactly these values and versions, and nothing for deleted keys.
   */
  public static void assertContents(
      Cluster cluster, Map<String, Optional<VersionedValue>> expected) {
    assertThat(expected).isNotEmpty();
    for (NodeHandle node : cluster.nodes()) {
      NodeClient client = node.client();
      Map<String, Optional<VersionedValue>> actual = new TreeMap<>();
      expected.keySet().forEach(key -> actual.put(key, client.get(key, "")));
      assertThat(actual)
          .as("contents of %s", node.name())
          .containsExactlyInAnyOrderEntriesOf(expected);
    }
  }
}
