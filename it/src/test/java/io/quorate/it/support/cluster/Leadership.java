package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.util.Eventually;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Queries the leadership status of nodes, and promotes them. */
public final class Leadership {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  private Leadership() {}

  /**
   * Whether the node reports that it is the leader and is ready. False if the node does not
   * respond.
   */
  public static boolean isReadyLeader(NodeAddress node) {
    NodeClient client = node.client().withTimeout(LIMIT);
    try {
      Response status = client.request("/v1/status");
      return status.status() == 200
          && status.json().path("role").asText().equals("leader")
          && client.readiness().status() == 200;
    } catch (UncheckedIOException noResponse) {
      return false;
    }
  }

  /** Whether the node leads, and streams to all followers. False if the node does not respond. */
  static boolean streamsToAll(NodeAddress node) {
    try {
      List<String> states = new ArrayList<>();
      status(node)
          .path("followers")
          .forEach(follower -> states.add(follower.path("state").asText()));
      return !states.isEmpty() && states.stream().allMatch("streaming"::equals);
    } catch (UncheckedIOException noResponse) {
      return false;
    }
  }

  /**
   * Waits until one of these nodes leads, streams to exactly the others, and is followed by them.
   * Returns that leader.
   */
  public static <N extends NodeAddress> N awaitSettled(List<N> nodes, Duration limit) {
    return Eventually.present(
        limit,
        "a leader of " + nodes.size() + " nodes",
        () ->
            nodes.stream()
                .filter(Leadership::isReadyLeader)
                .filter(Leadership::streamsToAll)
                .filter(node -> status(node).path("followers").size() == nodes.size() - 1)
                .filter(node -> isFollowedBy(nodes, status(node)))
                .findFirst()
                .orElse(null));
  }

  /**
   * Whether all nodes are in this leader's epoch, and none has voted for a later one. A leader that
   * was cut off reports its followers as streaming until its links time out, even if it has been
   * replaced.
   */
  private static boolean isFollowedBy(List<? extends NodeAddress> nodes, JsonNode leader) {
    long epoch = leader.path("epoch").asLong();
    return leader.path("role").asText().equals("leader")
        && nodes.stream().allMatch(node -> isInEpoch(node, epoch));
  }

  private static boolean isInEpoch(NodeAddress node, long epoch) {
    Response status = node.client().withTimeout(LIMIT).request("/v1/status");
    return status.status() == 200
        && status.json().path("epoch").asLong() == epoch
        && status.json().path("granted_epoch").asLong() <= epoch;
  }

  public static boolean isLeader(NodeAddress node) {
    return status(node).path("role").asText().equals("leader");
  }

  public static boolean isUnclean(NodeAddress node) {
    JsonNode unclean = status(node).path("unclean");
    if (!unclean.isBoolean()) {
      throw new AssertionError(node.name() + " reports no boolean for unclean: " + unclean);
    }
    return unclean.asBoolean();
  }

  /** The cluster's ID as the node reports it; empty if the node has none yet. */
  public static String clusterId(NodeAddress node) {
    return status(node).path("cluster_id").asText("");
  }

  public static long epochOf(NodeAddress node) {
    return status(node).path("epoch").asLong();
  }

  /**
   * Promotes the node, which must succeed, and returns the cluster with that node as its leader.
   * Like an operator, retries while the rejection names a voter that is running but has not
   * responded yet.
   */
  public static Cluster promote(Cluster cluster, NodeHandle node) {
    Response result =
        Eventually.present(
            "responses of the voters to " + node.name(),
            () -> {
              Response response = node.client().promote("timeout=20s");
              return response.text().contains("has not responded yet") ? null : response;
            });
    assertThat(result.status()).as("promotion of %s: %s", node.name(), result).isEqualTo(200);
    assertThat(result.json().path("id").asText()).isEqualTo(node.id());
    return cluster.ledBy(node);
  }

  public static JsonNode status(NodeAddress node) {
    return node.client().withTimeout(LIMIT).status();
  }
}
