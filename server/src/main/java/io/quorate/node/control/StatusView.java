package io.quorate.node.control;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.HttpUrl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node's status that a {@link SpareController} needs.
 *
 * @param leader where clients reach the leader; null if the node knows none
 * @param followers null unless the node leads
 */
record StatusView(long epoch, @Nullable HttpUrl leader, @Nullable List<Follower> followers) {

  /**
   * One follower.
   *
   * @param lost whether the leader is probing the follower instead of replicating to it
   */
  record Follower(String url, boolean lost, boolean learner) {}

  /** Parses a response to {@code GET /v1/status}. Any other text yields a view without a leader. */
  static StatusView read(String status) {
    long epoch = 0;
    HttpUrl leader = null;
    List<Follower> followers = null;
    try (JsonParser json = JsonText.FACTORY.createParser(status)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        switch (name) {
          case "epoch" -> epoch = json.getValueAsLong();
          case "leader_url" -> leader = HttpUrl.parse(json.getValueAsString("")).orElse(null);
          case "followers" -> followers = followers(json);
          default -> json.skipChildren();
        }
      }
      return new StatusView(epoch, leader, followers);
    } catch (IOException malformed) {
      return new StatusView(0, null, null);
    }
  }

  private static List<Follower> followers(JsonParser json) throws IOException {
    List<Follower> followers = new ArrayList<>();
    while (json.nextToken() == JsonToken.START_OBJECT) {
      String url = "";
      boolean lost = false;
      boolean learner = false;
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        switch (name) {
          case "url" -> url = json.getValueAsString("");
          case "state" -> lost = json.getValueAsString("").equals("probing");
          case "learner" -> learner = json.getValueAsBoolean();
          default -> json.skipChildren();
        }
      }
      followers.add(new Follower(url, lost, learner));
    }
    return followers;
  }

  /** Whether the node at this URL is a follower or a learner. */
  boolean hasFollower(String url) {
    return followers != null
        && followers.stream().anyMatch(follower -> HttpUrl.areSame(follower.url, url));
  }

  /**
   * The unreachable node that the node at this URL should have removed. Only a learner qualifies
   * while there is one, because membership changes one node at a time, or if the node at this URL
   * is already a member.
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
        .findFirst();
  }
}
