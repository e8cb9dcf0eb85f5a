package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.VersionedValue;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asserts that the nodes of a cluster hold the same data, by the leader's convergence check or by
 * reading each node.
 */
public final class Replicas {

  private static final int MAX_ATTEMPTS = 3;

  private Replicas() {}

  /** Asserts that the leader's convergence check succeeds, and returns its result. */
  public static JsonNode assertConverged(Cluster cluster) {
    JsonNode proof = cluster.leader().client().convergence("20s");
    assertProves(proof, cluster);
    return proof;
  }

  /**
   * The same after faults, which can cause an election even once they have ended. Repeats the check
   * only if such an election kept it from reaching a verdict.
   */
  public static void assertConvergedUnderAnyLeader(Cluster cluster) {
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      long epoch = Leadership.epochOf(cluster.awaitSettled().leader());
      Response response =
          cluster.awaitSettled().leader().client().request("/v1/convergence?timeout=20s");
      if (response.json().hasNonNull("converged")
          || Leadership.epochOf(cluster.awaitSettled().leader()) == epoch) {
        assertProves(response.json(), cluster);
        return;
      }
    }
    throw new AssertionError("elections interrupted " + MAX_ATTEMPTS + " convergence checks");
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
      expected.keySet().forEach(key -> actual.put(key, client.get(key, "consistency=local")));
      assertThat(actual)
          .as("contents of %s", node.name())
          .containsExactlyInAnyOrderEntriesOf(expected);
    }
  }
}
