package io.quorate.client.call;

import io.quorate.client.ClusterStatus;
import io.quorate.client.ClusterStatus.Downtime;
import io.quorate.client.ClusterStatus.Node;
import io.quorate.client.ClusterStatus.Problem;
import io.quorate.client.ClusterStatus.Zone;
import io.quorate.client.cluster.LeaderSearch;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.http.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds a {@link ClusterStatus} from the nodes' reports. */
final class StatusParser {
  /** For leaders that do not report downtime: a probed follower is down after this much silence. */
  private static final long MAX_SILENCE_MILLIS = 1_500;

  private static final String STARTING = "starting";

  private StatusParser() {}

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
    return new ClusterStatus(
        responding, epoch, OptionalInt.empty(), reason, List.of(), problems(found.others()));
  }

  /**
   * @param others the nodes whose problems are listed after the leader's; null if the followers
   *     were not requested
   */
  static ClusterStatus ofLeader(NodeReport leader, String url, @Nullable List<NodeReport> others) {
    List<NodeReport> reports = new ArrayList<>(List.of(leader));
    if (others != null) {
      reports.addAll(others);
    }
    JsonObject status = leader.status();
    boolean serving = leader.isServingLeader();
    List<Node> nodes = new ArrayList<>();
    nodes.add(
        new Node(
            status.getString("id", ""),
            url,
            "leader",
            serving ? "serving" : "not_serving",
            OptionalLong.of(0),
            "",
            Optional.empty(),
            status.getString("zone", "")));
    status.getObjects("followers").forEach(follower -> nodes.add(follower(follower)));
    int tolerated = (int) status.getLong("failures_tolerated", -1);
    return new ClusterStatus(
        nodes,
        status.getLong("epoch", 0),
        tolerated < 0 || !serving ? OptionalInt.empty() : OptionalInt.of(tolerated),
        serving
            ? status.getString("failures_tolerated_reason", "")
            : url + " is a leader, but does not accept writes",
        status.getObjects("zones").stream().map(StatusParser::zone).toList(),
        problems(reports),
        others == null ? List.of() : uninspected(nodes, reports));
  }

  private static List<String> uninspected(List<Node> nodes, List<NodeReport> reports) {
    List<String> inspected = reports.stream().map(NodeReport::id).toList();
    return nodes.stream()
        .filter(node -> node.downtime().isEmpty() && !node.role().equals("learner"))
        .filter(node -> !node.state().equals(STARTING))
        .map(Node::id)
        .filter(id -> !inspected.contains(id))
        .toList();
  }

  /** A node may have responded at several addresses. */
  private static List<Problem> problems(List<NodeReport> nodes) {
    return nodes.stream()
        .flatMap(
            node -> node.status().getObjects("health").stream().map(json -> problem(node, json)))
        .distinct()
        .toList();
  }

  private static Problem problem(NodeReport node, JsonObject json) {
    return new Problem(
        node.id(),
        json.getString("kind", ""),
        json.getString("detail", ""),
        json.getString("remedy", ""),
        json.getBoolean("warning", false));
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
        json.getBoolean("starting", false) ? STARTING : json.getString("state", "unknown"),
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
