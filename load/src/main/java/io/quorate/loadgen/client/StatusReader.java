package io.quorate.loadgen.client;

import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    NodeStatus status = response.status() == Response.OK ? NodeStatus.of(response.body()) : null;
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
    return response.status() == Response.OK ? NodeStatus.of(response.body()) : null;
  }

  /** Those of the nodes that do not respond to this machine. */
  public List<NodeUrl> unreachable(List<NodeUrl> nodes) {
    var pending =
        nodes.stream()
            .map(
                node ->
                    Map.entry(
                        node, client.executeAsync(node, Request.get("/livez"), RESPONSE_TIMEOUT)))
            .toList();
    return pending.stream()
        .filter(probe -> !probe.getValue().join().arrived())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether a node reports that it is ready; a leader does once it is serving. */
  public boolean isReady(NodeUrl node) {
    return client.execute(node, Request.get("/readyz"), RESPONSE_TIMEOUT).status() == Response.OK;
  }
}
