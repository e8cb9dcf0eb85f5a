package io.quorate.loadgen.client;

import java.time.Duration;

/** Asks nodes that we started for their status. */
public final class StatusReader {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
  private static final int OK = 200;

  private final HttpClient client;

  /** Asks through {@code client}, which the caller closes. */
  public StatusReader(HttpClient client) {
    this.client = client;
  }

  /**
   * The status of a leader that we started.
   *
   * @throws Refusal when nothing answers there, or what answers is no leader
   */
  public NodeStatus ownLeader(NodeUrl node) throws Refusal {
    Response answer = client.ask(node, Request.get("/v1/status"), ANSWER_LIMIT);
    if (!answer.arrived()) {
      throw Refusal.failed(node + " does not answer: " + answer.describe());
    }
    NodeStatus status = answer.status() == OK ? NodeStatus.of(answer.body()) : null;
    if (status == null || !status.isLeader()) {
      throw Refusal.failed(node + " is not a leader: " + answer.describe());
    }
    return status;
  }

  /** Whether a node says that its role is leader, ready or not. */
  public boolean isLeader(NodeUrl node) {
    Response answer = client.ask(node, Request.get("/v1/status"), ANSWER_LIMIT);
    NodeStatus status = answer.status() == OK ? NodeStatus.of(answer.body()) : null;
    return status != null && status.isLeader();
  }

  /** Whether a node says that it is ready; a leader is once it leads. */
  public boolean isReady(NodeUrl node) {
    return client.ask(node, Request.get("/readyz"), ANSWER_LIMIT).status() == OK;
  }
}
