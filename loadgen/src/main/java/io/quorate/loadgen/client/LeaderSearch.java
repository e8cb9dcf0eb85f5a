package io.quorate.loadgen.client;

import io.quorate.charts.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the current leader of a cluster by asking any of its nodes. */
public final class LeaderSearch {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

  /** How long to wait for nodes that are between two leaders, or have just started. */
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(200);
  private static final int OK = 200;

  /** The leader, and its status. */
  public record Found(NodeUrl url, NodeStatus status) {}

  private final HttpClient client;
  private final StopSignal stop;

  /** Whether a node that was asked waits for a leader. */
  private boolean changing;

  public LeaderSearch(HttpClient client, StopSignal stop) {
    this.client = client;
    this.stop = stop;
  }

  /**
   * Asks the nodes that the user named, and the leaders that these name. Waits for a bounded time
   * while the cluster has none.
   *
   * @throws Refusal as bad input that names the flag, and for each node why no leader was found
   *     through it
   */
  public Found find(String flag, List<NodeUrl> named) throws Refusal {
    long deadlineNanos = System.nanoTime() + CHANGE_LIMIT.toNanos();
    while (true) {
      List<String> problems = new ArrayList<>();
      changing = false;
      Found found = ask(named, problems);
      if (found != null) {
        return found;
      }
      if (!changing || System.nanoTime() > deadlineNanos || stop.await(POLL)) {
        throw Refusal.badInput(flag + ": " + String.join("; ", problems));
      }
    }
  }

  /** The current leader according to these nodes, or null. Asks each node once. */
  public @Nullable Found now(List<NodeUrl> nodes) {
    return ask(nodes, new ArrayList<>());
  }

  private @Nullable Found ask(List<NodeUrl> nodes, List<String> problems) {
    for (NodeUrl node : nodes) {
      Response answer = client.ask(node, Request.get("/v1/status"), ANSWER_LIMIT);
      JsonValue said = answer.status() == OK ? JsonValue.parseObject(answer.body()) : null;
      String role = said == null ? null : said.getString("role");
      if (!answer.arrived()) {
        problems.add(node + " does not answer: " + answer.describe());
      } else if (said == null || role == null || said.getString("incarnation") == null) {
        problems.add(
            node
                + " is not a node of Quorate: GET /v1/status was answered with "
                + answer.describe());
      } else {
        NodeStatus status = leading(said, answer);
        Found found = status == null ? leaderOf(said, node) : new Found(node, status);
        if (found != null) {
          return found;
        }
        problems.add(node + " is a " + role + ", " + whyNot(role, said.getString("leader")));
      }
    }
    return null;
  }

  private static String whyNot(String role, @Nullable String leader) {
    if (role.equals("leader")) {
      return "but takes no writes";
    }
    return "not a leader: "
        + (leader == null ? "it knows of no leader" : "its leader is " + leader + ", not found");
  }

  private @Nullable NodeStatus leading(JsonValue said, Response answer) {
    if (!"leader".equals(said.getString("role"))) {
      return null;
    }
    if (Boolean.FALSE.equals(said.getBoolean("serving"))) {
      changing = true;
      return null;
    }
    return NodeStatus.of(answer.body());
  }

  /**
   * The leader that a follower names. Tries its URL for clients, then its URL for other nodes,
   * because the first may not be reachable from here. The node that answers must have the leader's
   * id.
   */
  private @Nullable Found leaderOf(JsonValue follower, NodeUrl asked) {
    String id = follower.getString("leader");
    if (id == null) {
      changing = true;
      return null;
    }
    List<NodeUrl> candidates =
        Stream.of(follower.getString("leader_url"), asked.scheme() + id)
            .filter(Objects::nonNull)
            .map(NodeUrl::parse)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    for (NodeUrl candidate : candidates) {
      Response answer = client.ask(candidate, Request.get("/v1/status"), ANSWER_LIMIT);
      JsonValue said = answer.status() == OK ? JsonValue.parseObject(answer.body()) : null;
      if (said != null && id.equals(said.getString("id"))) {
        NodeStatus status = leading(said, answer);
        if (status != null) {
          return new Found(candidate, status);
        }
        changing = true;
      }
    }
    return null;
  }
}
