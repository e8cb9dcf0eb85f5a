package io.quorate.loadgen.client;

import io.quorate.charts.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the current leader of a cluster through any of its nodes. */
public final class LeaderSearch {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long to wait for nodes that are between two leaders, or have just started. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(200);
  private static final int OK = 200;

  /** The leader, and its status. */
  public record Found(NodeUrl url, NodeStatus status) {}

  private final HttpClient client;
  private final StopSignal stop;

  /** Whether a queried node is waiting for a leader. */
  private boolean leaderPending;

  public LeaderSearch(HttpClient client, StopSignal stop) {
    this.client = client;
    this.stop = stop;
  }

  /**
   * Queries the given nodes and the leaders that they report. Waits for a bounded time while the
   * cluster has no leader.
   *
   * @throws CommandException as bad input that names the flag, and for each node why no leader was
   *     found through it
   */
  public Found find(String flag, List<NodeUrl> nodes) throws CommandException {
    long deadlineNanos = System.nanoTime() + CHANGE_TIMEOUT.toNanos();
    while (true) {
      List<String> problems = new ArrayList<>();
      leaderPending = false;
      Found found = search(nodes, problems);
      if (found != null) {
        return found;
      }
      if (!leaderPending || System.nanoTime() > deadlineNanos || stop.await(POLL)) {
        throw CommandException.badInput(flag + ": " + String.join("; ", problems));
      }
    }
  }

  /** The current leader according to these nodes, or null. Queries each node once. */
  public @Nullable Found findOnce(List<NodeUrl> nodes) {
    return search(nodes, new ArrayList<>());
  }

  private @Nullable Found search(List<NodeUrl> nodes, List<String> problems) {
    for (NodeUrl node : nodes) {
      Response response = client.execute(node, Request.get("/v1/status"), RESPONSE_TIMEOUT);
      JsonValue json = response.status() == OK ? JsonValue.parseObject(response.body()) : null;
      String role = json == null ? null : json.getString("role");
      if (!response.arrived()) {
        problems.add(node + " does not respond: " + response.describe());
      } else if (json == null || role == null || json.getString("incarnation") == null) {
        problems.add(
            node + " is not a Quorate node: GET /v1/status returned " + response.describe());
      } else {
        NodeStatus status = statusIfServing(json, response);
        Found found = status == null ? leaderOf(json, node) : new Found(node, status);
        if (found != null) {
          return found;
        }
        problems.add(
            node + " is a " + role + ", " + describeNonLeader(role, json.getString("leader")));
      }
    }
    return null;
  }

  private static String describeNonLeader(String role, @Nullable String leader) {
    if (role.equals("leader")) {
      return "but does not accept writes";
    }
    return "not a leader: "
        + (leader == null ? "it knows of no leader" : "its leader is " + leader + ", not found");
  }

  private @Nullable NodeStatus statusIfServing(JsonValue json, Response response) {
    if (!"leader".equals(json.getString("role"))) {
      return null;
    }
    if (Boolean.FALSE.equals(json.getBoolean("serving"))) {
      leaderPending = true;
      return null;
    }
    return NodeStatus.of(response.body());
  }

  /**
   * Finds the leader that a follower reports. Tries the leader's client URL, then its peer URL,
   * because the former may be unreachable from here. The responding node must have the leader's id.
   */
  private @Nullable Found leaderOf(JsonValue follower, NodeUrl queried) {
    String id = follower.getString("leader");
    if (id == null) {
      leaderPending = true;
      return null;
    }
    List<NodeUrl> candidates =
        Stream.of(follower.getString("leader_url"), queried.scheme() + id)
            .filter(Objects::nonNull)
            .map(NodeUrl::parse)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    for (NodeUrl candidate : candidates) {
      Response response = client.execute(candidate, Request.get("/v1/status"), RESPONSE_TIMEOUT);
      JsonValue json = response.status() == OK ? JsonValue.parseObject(response.body()) : null;
      if (json != null && id.equals(json.getString("id"))) {
        NodeStatus status = statusIfServing(json, response);
        if (status != null) {
          return new Found(candidate, status);
        }
        leaderPending = true;
      }
    }
    return null;
  }
}
