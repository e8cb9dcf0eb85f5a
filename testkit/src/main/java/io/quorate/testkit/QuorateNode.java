package io.quorate.testkit;

import io.quorate.node.EmbeddedNode;
import java.util.Map;

/** A node of a {@link QuorateCluster}. It keeps its URL and data across restarts. Thread-safe. */
public final class QuorateNode {
  private final String url;
  private final Map<String, String> variables;
  private volatile EmbeddedNode run;
  private boolean closed;

  QuorateNode(String url, Map<String, String> variables) {
    this.url = url;
    this.variables = Map.copyOf(variables);
    this.run = EmbeddedNode.start(variables);
  }

  /** The base URL, for a client or for plain HTTP. */
  public String url() {
    return url;
  }

  /** False after {@link #stop} or {@link #kill}, until {@link #start}. */
  public boolean isRunning() {
    return run.isRunning();
  }

  /** Stops the node gracefully, as in a deployment: a leader first hands over to a follower. */
  public synchronized void stop() {
    run.stop();
  }

  /** Drops the node's connections without notice, as in a crash. Its files stay intact. */
  public synchronized void kill() {
    run.kill();
  }

  /**
   * Starts the node unless it runs. Returns once it listens; see {@link QuorateCluster#awaitReady}.
   */
  public synchronized void start() {
    if (closed) {
      throw new IllegalStateException("the cluster is closed");
    }
    checkNotFailed();
    if (!run.isRunning()) {
      run = EmbeddedNode.start(variables);
    }
  }

  void checkNotFailed() {
    Throwable failure = run.failure().orElse(null);
    if (failure != null) {
      throw new IllegalStateException(url + " has failed: " + failure.getMessage(), failure);
    }
  }

  synchronized void close() {
    closed = true;
    run.kill();
  }

  @Override
  public String toString() {
    return url;
  }
}
