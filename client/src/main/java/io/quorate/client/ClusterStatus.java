package io.quorate.client;

import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.http.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The state of a cluster, as its leader sees it. If the client cannot reach a leader, it lists the
 * nodes that it can.
 *
 * @param failuresTolerated how many more nodes may fail before writes stop; empty if no leader has
 *     said so
 * @param reason why, in one sentence
 * @param zones the zones that have a voter, in the order of their names
 */
public record ClusterStatus(
    List<Node> nodes, long epoch, OptionalInt failuresTolerated, String reason, List<Zone> zones) {
  /** For leaders that do not report downtime: a probed follower is down after this much silence. */
  private static final long MAX_SILENCE_MILLIS = 1_500;

  /**
   * One node.
   *
   * @param role {@code leader}, {@code follower} or {@code learner}
   * @param state {@code serving} for the leader; {@code streaming}, {@code catching_up} or {@code
   *     probing} for others, or {@code unknown}
   * @param lag how many writes it has not acknowledged; empty if that is not known
   * @param problem why it is excluded from write quorums; empty if it is not
   * @param downtime empty unless the leader cannot reach it
   * @param zone empty if it has none
   */
  public record Node(
      String id,
      String url,
      String role,
      String state,
      OptionalLong lag,
      String problem,
      Optional<Downtime> downtime,
      String zone) {

    /** A node without a zone. */
    public Node(
        String id,
        String url,
        String role,
        String state,
        OptionalLong lag,
        String problem,
        Optional<Downtime> downtime) {
      this(id, url, role, state, lag, problem, downtime, "");
    }

    /** A node that is not known to be down. */
    public Node(
        String id, String url, String role, String state, OptionalLong lag, String problem) {
      this(id, url, role, state, lag, problem, Optional.empty());
    }
  }

  /**
   * How long a node has not responded to the leader.
   *
   * @param lowerBound whether the node was already down when the leader's epoch began
   */
  public record Downtime(Duration duration, boolean lowerBound) {}

  /**
   * One zone.
   *
   * @param available how many of its voters the leader can use, itself included
   * @param writableWithout whether enough nodes and zones for default writes, and for an election
   *     if the leader is there, would be left after its loss
   */
  public record Zone(String name, int available, boolean writableWithout) {}

  public ClusterStatus {
    nodes = List.copyOf(nodes);
    zones = List.copyOf(zones);
  }

  /** The state of a cluster without zones. */
  public ClusterStatus(List<Node> nodes, long epoch, OptionalInt failuresTolerated, String reason) {
    this(nodes, epoch, failuresTolerated, reason, List.of());
  }

  /** Whether a leader that accepts writes has responded. */
  public boolean hasLeader() {
    return nodes.stream().anyMatch(node -> node.state().equals("serving"));
  }

  static ClusterStatus withoutLeader(LeaderSearch.Result found, String reason) {
    List<Node> responding =
        found.others().stream()
            .map(
                node ->
                    new Node(
                        node.id(),
                        node.url().toString(),
                        node.status().getString("role", ""),
                        "unknown",
                        OptionalLong.empty(),
                        "",
                        Optional.empty(),
                        node.status().getString("zone", "")))
            .toList();
    long epoch =
        found.others().stream()
            .mapToLong(node -> node.status().getLong("epoch", 0))
            .max()
            .orElse(0);
    return new ClusterStatus(responding, epoch, OptionalInt.empty(), reason);
  }

  static ClusterStatus ofLeader(JsonObject status, String url) {
    List<Node> nodes = new ArrayList<>();
    nodes.add(
        new Node(
            status.getString("id", ""),
            url,
            "leader",
            "serving",
            OptionalLong.of(0),
            "",
            Optional.empty(),
            status.getString("zone", "")));
    status.getObjects("followers").forEach(follower -> nodes.add(follower(follower)));
    int tolerated = (int) status.getLong("failures_tolerated", -1);
    return new ClusterStatus(
        nodes,
        status.getLong("epoch", 0),
        tolerated < 0 ? OptionalInt.empty() : OptionalInt.of(tolerated),
        status.getString("failures_tolerated_reason", ""),
        status.getObjects("zones").stream().map(ClusterStatus::zone).toList());
  }

  private static Zone zone(JsonObject json) {
    return new Zone(
        json.getString("name", ""),
        (int) json.getLong("available", 0),
        json.getBoolean("writable_without", false));
  }

  private static Node follower(JsonObject json) {
    return new Node(
        json.getString("id", ""),
        json.getString("url", ""),
        json.getBoolean("learner", false) ? "learner" : "follower",
        json.getString("state", "unknown"),
        json.has("lag") ? OptionalLong.of(json.getLong("lag", 0)) : OptionalLong.empty(),
        json.getString("problem", ""),
        downtime(json),
        json.getString("zone", ""));
  }

  private static Optional<Downtime> downtime(JsonObject follower) {
    boolean neverSeen = !follower.has("last_contact_ms");
    long millis = follower.getLong("down_ms", follower.getLong("last_contact_ms", 0));
    boolean silent =
        follower.getString("state", "").equals("probing")
            && (neverSeen || millis > MAX_SILENCE_MILLIS);
    return follower.has("down_ms") || (silent && !follower.isNull("down_ms"))
        ? Optional.of(new Downtime(Duration.ofMillis(millis), neverSeen))
        : Optional.empty();
  }
}
