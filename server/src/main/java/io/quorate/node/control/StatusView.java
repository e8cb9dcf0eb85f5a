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
 * What the status of a node tells a {@link SpareController}.
 *
 * @param leader where clients reach the leader; null if the node knows none
 * @param followers null unless the node leads
 */
record StatusView(long epoch, @Nullable HttpUrl leader, @Nullable List<Follower> followers) {

  /**
   * One follower.
   *
   * @param lost whether it takes nothing from the leader
   */
  record Follower(String url, boolean lost, boolean learns) {}

  /** Reads an answer to {@code GET /v1/status}. Any other text names no leader. */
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
    } catch (IOException noStatus) {
      return new StatusView(0, null, null);
    }
  }

  private static List<Follower> followers(JsonParser json) throws IOException {
    List<Follower> followers = new ArrayList<>();
    while (json.nextToken() == JsonToken.START_OBJECT) {
      String url = "";
      boolean lost = false;
      boolean learns = false;
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        switch (name) {
          case "url" -> url = json.getValueAsString("");
          case "state" -> lost = json.getValueAsString("").equals("probing");
          case "learner" -> learns = json.getValueAsBoolean();
          default -> json.skipChildren();
        }
      }
      followers.add(new Follower(url, lost, learns));
    }
    return followers;
  }

  /** Whether the node at this URL follows or learns. */
  boolean has(String url) {
    return followers != null && followers.stream().anyMatch(one -> HttpUrl.areSame(one.url, url));
  }

  /**
   * The lost node that the node at this URL wants gone. While there is a learner, only that can be
   * the one: nodes change one at a time. A node of the cluster needs no other's place.
   */
  Optional<Follower> lostFor(String url) {
    if (followers == null) {
      return Optional.empty();
    }
    boolean onlyLearner = has(url) || followers.stream().anyMatch(Follower::learns);
    return followers.stream()
        .filter(one -> one.lost && (one.learns || !onlyLearner) && !HttpUrl.areSame(one.url, url))
        .findFirst();
  }
}
