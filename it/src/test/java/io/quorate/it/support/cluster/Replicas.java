package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.VersionedValue;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asserts that the nodes of a cluster hold the same data, by the leader's convergence check or by
 * reading each node.
 */
public final class Replicas {

  private Replicas() {}

  /** Asserts that the leader's convergence check succeeds, and returns its result. */
  public static JsonNode assertConverged(Cluster cluster) {
    JsonNode proof = cluster.leader().client().convergence("20s");
    assertThat(proof.path("converged").toString()).as("%s", proof).isEqualTo("true");
    assertThat(proof.path("keys").asLong()).as("%s", proof).isPositive();
    assertThat(proof.path("followers")).as("%s", proof).hasSameSizeAs(cluster.followers());
    for (JsonNode follower : proof.path("followers")) {
      assertThat(follower.path("digest")).isEqualTo(proof.path("digest"));
    }
    cluster.awaitReady();
    return proof;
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
