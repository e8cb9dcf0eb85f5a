package io.quorate.loadgen.engine.client;

import io.quorate.client.cluster.LeaderSearch.Result;
import io.quorate.client.cluster.NodeReport;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the current leader of a cluster through any of its nodes. */
public final class LeaderSearch {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long to wait for nodes that are between two leaders, or have just started. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(200);

  /** The leader's status, and its URL or that of a follower that forwards to it. */
  public record Found(NodeUrl url, NodeStatus status) {}

  private final HttpClient client;
  private final StopSignal stop;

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
    return find(flag, nodes, client.isForwarding());
  }

  private Found find(String flag, List<NodeUrl> nodes, boolean mayForward) throws CommandException {
    long deadlineNanos = System.nanoTime() + CHANGE_TIMEOUT.toNanos();
    while (true) {
      Result result = search(nodes);
      Found found = leaderOf(result, mayForward);
      if (found != null) {
        return found;
      }
      if (!isLeaderPending(result) || System.nanoTime() > deadlineNanos || stop.await(POLL)) {
        throw CommandException.badUsage(
            flag + ": " + result.describe() + Advice.on(result.diagnosis()));
      }
    }
  }

  /**
   * The search before a measurement. Falls back to a follower if only that can reach the leader,
   * and says so.
   */
  public Found connect(String flag, List<NodeUrl> nodes, PrintStream out) throws CommandException {
    Found found = find(flag, nodes, true);
    if (client.isForwarding()) {
      out.println(
          "this machine cannot reach the leader "
              + found.status().id()
              + ", so "
              + found.url()
              + " forwards all requests; the results include that hop");
    }
    return found;
  }

  /** The current leader according to these nodes, or null. Queries each node once. */
  public @Nullable Found findOnce(List<NodeUrl> nodes) {
    return leaderOf(search(nodes), client.isForwarding());
  }

  /** Whether the same process still leads at that URL. Queries no other node. */
  boolean stillLeads(Found found) {
    NodeStatus now = new StatusReader(client).status(found.url());
    return now != null && now.isLeader() && now.incarnation().equals(found.status().incarnation());
  }

  /** This leader's URL, and those of its followers that may get the token. */
  List<NodeUrl> nodesOf(Found leader) {
    List<NodeUrl> nodes = new ArrayList<>();
    leader.status().followers().forEach(follower -> nodes.add(follower.url()));
    nodes.removeAll(client.unverifiedFollowers(leader.status(), RESPONSE_TIMEOUT));
    nodes.addAll(FollowerUrls.advertised(client, leader));
    nodes.add(0, leader.url());
    return nodes;
  }

  private Result search(List<NodeUrl> nodes) {
    try {
      return io.quorate.client.cluster.LeaderSearch.run(
          client.transport(), nodes, RESPONSE_TIMEOUT);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return new Result(null, List.of(), List.of(StopSignal.STOPPED), Diagnosis.OTHER, true);
    }
  }

  private @Nullable Found leaderOf(Result result, boolean mayForward) {
    NodeReport node = result.best();
    if (node == null) {
      return null;
    }
    if (node.isServingLeader()) {
      NodeStatus status = NodeStatus.of(node);
      return status == null ? null : new Found(node.url(), status);
    }
    NodeStatus forwarded =
        mayForward && !isLeaderPending(result)
            ? new StatusReader(client).status(node.url(), true)
            : null;
    if (forwarded == null || !forwarded.isLeader()) {
      return null;
    }
    client.startForwarding();
    return new Found(node.url(), forwarded);
  }

  /** Whether a node has responded that knows no leader, or the one that is named as the leader. */
  private static boolean isLeaderPending(Result result) {
    List<String> responding = result.others().stream().map(NodeReport::id).toList();
    return result.others().stream()
        .map(node -> node.status().getString("leader", node.id()))
        .anyMatch(responding::contains);
  }
}
