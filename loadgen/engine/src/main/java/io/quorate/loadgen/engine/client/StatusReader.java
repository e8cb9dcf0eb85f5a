package io.quorate.loadgen.engine.client;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Threads;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads the status of nodes. */
public final class StatusReader {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient client;

  /** Sends requests through {@code client}, which the caller closes. */
  public StatusReader(HttpClient client) {
    this.client = client;
  }

  /**
   * The status of a leader that we started.
   *
   * @throws CommandException when the node does not respond or is not a leader
   */
  public NodeStatus leaderStatus(NodeUrl node) throws CommandException {
    Response response = client.execute(node, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    if (!response.arrived()) {
      throw CommandException.failed(node + " does not respond: " + response.describe());
    }
    NodeStatus status = NodeStatus.of(node, response);
    if (status == null || !status.isLeader()) {
      throw CommandException.failed(node + " is not a leader: " + response.describe());
    }
    return status;
  }

  /** Whether a node reports the leader role, ready or not. */
  public boolean isLeader(NodeUrl node) {
    NodeStatus status = status(node);
    return status != null && status.isLeader();
  }

  /**
   * A node's status, or its leader's if the client forwards; null if it does not respond with one.
   */
  public @Nullable NodeStatus status(NodeUrl node) {
    return status(node, client.isForwarding());
  }

  @Nullable NodeStatus status(NodeUrl node, boolean ofLeader) {
    Response response =
        client.execute(
            node,
            Request.get(ofLeader ? "/v1/status?leader=true&timeout=1s" : "/v1/status"),
            RESPONSE_TIMEOUT);
    return NodeStatus.of(node, response);
  }

  /**
   * A leader's streaming followers that do not respond to this machine, and any follower at whose
   * URL a server responds that must not get the token.
   */
  public List<NodeUrl> unreachableFollowers(NodeStatus leader) {
    Map<NodeStatus.Follower, CompletableFuture<Boolean>> responding = new LinkedHashMap<>();
    leader.followers().forEach(follower -> responding.put(follower, responds(follower.url())));
    List<NodeUrl> unverified = client.unverifiedFollowers(leader, RESPONSE_TIMEOUT);
    List<NodeUrl> unreachable = new ArrayList<>();
    responding.forEach(
        (follower, responds) -> {
          if (responds.join() ? unverified.contains(follower.url()) : follower.isStreaming()) {
            unreachable.add(follower.url());
          }
        });
    return unreachable;
  }

  private CompletableFuture<Boolean> responds(NodeUrl node) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            client.transport().sendAnonymously(node, Request.get("/livez"), RESPONSE_TIMEOUT);
            return true;
          } catch (IOException failed) {
            return false;
          }
        },
        task -> Threads.daemon("request", task).start());
  }

  /** Whether a node reports that it is ready; a leader does once it is serving. */
  public boolean isReady(NodeUrl node) {
    return client.execute(node, Request.get("/readyz"), RESPONSE_TIMEOUT).status() == Response.OK;
  }
}
