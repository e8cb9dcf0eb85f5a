package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.util.Eventually;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A leader and its followers, as processes or containers. Whoever started the nodes stops them. */
public interface Cluster {

  NodeHandle leader();

  /** In the order of the leader's configuration. */
  List<NodeHandle> followers();

  /** The leader, then its followers. */
  default List<NodeHandle> nodes() {
    List<NodeHandle> nodes = new ArrayList<>();
    nodes.add(leader());
    nodes.addAll(followers());
    return nodes;
  }

  default NodeHandle follower(int number) {
    return followers().get(number - 1);
  }

  /** The same nodes, with this one as the leader. */
  default Cluster ledBy(NodeHandle node) {
    List<NodeHandle> others = new ArrayList<>(nodes());
    others.remove(node);
    return new ClusterView(node, others);
  }

  /**
   * Waits until a node reports that it is the leader and is ready. If two do, picks the one with
   * the higher epoch.
   */
  default Cluster awaitLeader() {
    NodeHandle found =
        Eventually.present(
            "a leader",
            () ->
                nodes().stream()
                    .filter(NodeHandle::isRunning)
                    .filter(Leadership::isReadyLeader)
                    .max(Comparator.comparingLong(Leadership::epochOf))
                    .orElse(null));
    return ledBy(found);
  }

  /**
   * Waits until a leader streams to all other nodes, however often the leader changes until then.
   */
  default Cluster awaitSettled() {
    return ledBy(Leadership.awaitSettled(nodes(), Eventually.LIMIT));
  }

  /** The follower's entry in the leader's status. */
  default JsonNode followerStatus(NodeHandle follower) {
    for (JsonNode entry : leader().client().status().path("followers")) {
      if (entry.path("url").asText().equals(follower.url())) {
        return entry;
      }
    }
    throw new AssertionError("the leader's status does not list " + follower.url());
  }

  /** Waits until the leader reports the follower in this state. */
  default void awaitState(NodeHandle follower, String state) {
    Eventually.asserted(
        () ->
            assertThat(followerStatus(follower).path("state").asText())
                .as("state of %s", follower.name())
                .isEqualTo(state));
  }

  /** Waits until the leader streams to every follower, and all nodes are ready. */
  default void awaitStreaming() {
    followers().forEach(follower -> awaitState(follower, "streaming"));
    awaitReady();
  }

  /** Waits until all nodes are ready, which for a follower means that it has caught up. */
  default void awaitReady() {
    Eventually.asserted(
        () ->
            nodes()
                .forEach(
                    node ->
                        assertThat(node.client().readiness().status())
                            .as(node.name())
                            .isEqualTo(200)));
  }
}
