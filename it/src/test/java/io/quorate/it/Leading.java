package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What nodes say about their leadership, and their promotion. */
final class Leading {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  private Leading() {}

  /** Whether the node says that it leads and is ready. False if it does not answer. */
  static boolean serves(NodeAddress node) {
    NodeClient client = node.client().within(LIMIT);
    try {
      Response status = client.request("/v1/status");
      return status.status() == 200
          && status.json().path("role").asText().equals("leader")
          && client.readiness().status() == 200;
    } catch (UncheckedIOException unanswered) {
      return false;
    }
  }

  /** Whether the node leads, and streams to all followers. False if it does not answer. */
  static boolean streamsToAll(NodeAddress node) {
    try {
      List<String> states = new ArrayList<>();
      status(node).path("followers").forEach(seen -> states.add(seen.path("state").asText()));
      return !states.isEmpty() && states.stream().allMatch("streaming"::equals);
    } catch (UncheckedIOException unanswered) {
      return false;
    }
  }

  /** Waits until one of these nodes leads, and streams to the others and no more. Returns it. */
  static <N extends NodeAddress> N awaitSettled(List<N> nodes, Duration limit) {
    return Eventually.present(
        limit,
        "a leader of " + nodes.size() + " nodes",
        () ->
            nodes.stream()
                .filter(Leading::serves)
                .filter(Leading::streamsToAll)
                .filter(node -> status(node).path("followers").size() == nodes.size() - 1)
                .max(Comparator.comparingLong(Leading::epochOf))
                .orElse(null));
  }

  static boolean isLeader(NodeAddress node) {
    return status(node).path("role").asText().equals("leader");
  }

  static boolean isUnclean(NodeAddress node) {
    JsonNode unclean = status(node).path("unclean");
    if (!unclean.isBoolean()) {
      throw new AssertionError(node.name() + " does not say whether it is unclean: " + unclean);
    }
    return unclean.asBoolean();
  }

  /** The cluster's ID as the node shows it; empty if it has none yet. */
  static String clusterId(NodeAddress node) {
    return status(node).path("cluster_id").asText("");
  }

  static long epochOf(NodeAddress node) {
    return status(node).path("epoch").asLong();
  }

  /**
   * Promotes the node, which must succeed. Returns the cluster led by it. Like an operator, it
   * retries while the refusal names a voter that is running but has not responded yet.
   */
  static Cluster promote(Cluster cluster, NodeHandle node) {
    Response answer =
        Eventually.present(
            "responses of the voters to " + node.name(),
            () -> {
              Response response = node.client().promote("timeout=20s");
              return response.text().contains("has not answered yet") ? null : response;
            });
    assertThat(answer.status()).as("promotion of %s: %s", node.name(), answer).isEqualTo(200);
    assertThat(answer.json().path("id").asText()).isEqualTo(node.id());
    return cluster.ledBy(node);
  }

  static JsonNode status(NodeAddress node) {
    return node.client().within(LIMIT).status();
  }
}
