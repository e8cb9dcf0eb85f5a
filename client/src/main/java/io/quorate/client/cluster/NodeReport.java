package io.quorate.client.cluster;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Response;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node's own status, and the URL at which the client has reached the node. */
public record NodeReport(NodeUrl url, Response response, JsonObject status) {
  public String id() {
    return status.getString("id", "");
  }

  /** Whether the node claims to lead, which another one may do by now. */
  public boolean isLeader() {
    return status.getString("role", "").equals("leader");
  }

  /** Whether the node leads, accepts writes and holds its read lease. */
  public boolean isServingLeader() {
    return isLeader() && status.getBoolean("serving", true);
  }

  /** Whether the node names a leader, which may have failed since. */
  public boolean knowsLeader() {
    return status.has("leader");
  }

  /**
   * Where this node's leader may be reachable. An id is a host and port unless the operator has
   * chosen another. A leader that does not serve may have been replaced by one of its followers.
   */
  List<Candidate> leaderCandidates() {
    if (isLeader()) {
      return followerCandidates();
    }
    String leader = status.getString("leader");
    return leader == null || leader.equals(id())
        ? List.of()
        : candidates(leader, Stream.of(status.getString("leader_url", ""), url.scheme() + leader));
  }

  /** What a leader reports about this follower; null if it reports nothing. */
  @Nullable JsonObject follower(String id) {
    return status.getObjects("followers").stream()
        .filter(follower -> id.equals(follower.getString("id")))
        .findFirst()
        .orElse(null);
  }

  /** The nodes that a leader reports. */
  List<Candidate> followerCandidates() {
    return followerCandidates(follower -> true);
  }

  /** The voters that a leader reaches. */
  List<Candidate> voterCandidates() {
    return followerCandidates(
        follower -> !follower.has("down_ms") && !follower.getBoolean("learner", false));
  }

  private List<Candidate> followerCandidates(Predicate<JsonObject> selected) {
    return status.getObjects("followers").stream()
        .filter(selected)
        .flatMap(
            follower ->
                candidates(
                    follower.getString("id", ""),
                    Stream.of(
                        follower.getString("advertise_url", ""), follower.getString("url", "")))
                    .stream())
        .toList();
  }

  private List<Candidate> candidates(String id, Stream<String> urls) {
    return urls.map(NodeUrl::parseWithPath)
        .filter(Objects::nonNull)
        // A client that uses TLS never falls back to plain HTTP.
        .map(
            other ->
                new NodeUrl(
                    other.host(), other.port(), other.encrypted() || url.encrypted(), other.path()))
        .distinct()
        .map(other -> new Candidate(other, id, status.getString("cluster_id")))
        .toList();
  }

  /** Why this node is of no use as the leader. */
  String describeNonLeader() {
    String role = status.getString("role", "");
    String leader = status.getString("leader");
    if (isLeader()) {
      return url + " is a leader, but does not accept writes";
    }
    return url
        + " is a "
        + role
        + ", not a leader: "
        + (leader == null ? "it knows of no leader" : "its leader is " + leader + ", not found");
  }
}
