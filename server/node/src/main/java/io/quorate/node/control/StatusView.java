package io.quorate.node.control;

import io.quorate.client.http.JsonObject;
import io.quorate.cluster.HttpUrl;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node's status that a {@link SpareController} needs.
 *
 * @param clusterId empty if the response names none
 * @param leader where clients reach the leader; null if the node knows none
 * @param followers null unless the node leads
 */
record StatusView(
    String clusterId, long epoch, @Nullable HttpUrl leader, @Nullable List<Follower> followers) {

  /**
   * One follower.
   *
   * @param lost whether the leader is probing the follower instead of replicating to it
   * @param starting whether the follower loads its data
   */
  record Follower(String url, boolean lost, boolean learner, boolean starting) {}

  /** Parses a response to {@code GET /v1/status}. Any other text yields a view without a leader. */
  static StatusView read(String status) {
    JsonObject json = JsonObject.parse(status.getBytes(StandardCharsets.UTF_8));
    return new StatusView(
        json.getString("cluster_id", ""),
        json.getLong("epoch", 0),
        HttpUrl.parse(json.getString("leader_url", "")).orElse(null),
        json.isArray("followers")
            ? json.getObjects("followers").stream().map(StatusView::follower).toList()
            : null);
  }

  private static Follower follower(JsonObject json) {
    boolean lost = "probing".equals(json.getString("state"));
    return new Follower(
        json.getString("url", ""),
        lost,
        json.getBoolean("learner", false),
        json.getBoolean("starting", false));
  }

  /** Whether the node at this URL is a follower or a learner. */
  boolean hasFollower(String url) {
    return followers != null
        && followers.stream().anyMatch(follower -> HttpUrl.areSame(follower.url, url));
  }

  /**
   * The unreachable node that the node at this URL should have removed. Only a learner qualifies
   * while there is one, because membership changes one node at a time, or if the node at this URL
   * is already a member. A node that is starting comes last.
   */
  Optional<Follower> removalCandidate(String url) {
    if (followers == null) {
      return Optional.empty();
    }
    boolean onlyLearner = hasFollower(url) || followers.stream().anyMatch(Follower::learner);
    return followers.stream()
        .filter(
            follower ->
                follower.lost
                    && (follower.learner || !onlyLearner)
                    && !HttpUrl.areSame(follower.url, url))
        .min(Comparator.comparing(Follower::starting));
  }
}
