package io.quorate.node;

import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Variable;
import io.quorate.process.NodeScope;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node inside another program's JVM. It reads no environment variable and changes
 * nothing global. A failure that would halt a node's process stops only this node. Thread-safe.
 */
public final class EmbeddedNode {
  private enum Ending {
    GRACEFUL,
    ABRUPT
  }

  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Ending> ending = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile @Nullable Throwable failure;

  private EmbeddedNode() {}

  /**
   * Starts a node, and returns once it listens.
   *
   * @throws IllegalArgumentException if a variable is unknown or invalid
   * @throws IllegalStateException if the node cannot start
   */
  public static EmbeddedNode start(Map<String, String> variables) {
    NodeConfig config = read(variables);
    EmbeddedNode node = new EmbeddedNode();
    new Thread(() -> node.run(config), "quorate-node-" + config.port()).start();
    CompletableFuture.anyOf(node.started, node.ended).join();
    if (!node.started.isDone()) {
      Throwable cause = node.failure().orElseThrow();
      throw new IllegalStateException(cause.getMessage(), cause);
    }
    return node;
  }

  private static NodeConfig read(Map<String, String> variables) {
    for (String name : variables.keySet()) {
      if (Arrays.stream(Variable.values()).noneMatch(known -> known.name().equals(name))) {
        throw new IllegalArgumentException(
            name + " is not a variable of a node; quorate node --help lists them");
      }
    }
    try {
      return NodeConfig.read(new Environment(variables));
    } catch (InvalidVariableException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** What the main thread is to a node's own process. */
  private void run(NodeConfig config) {
    NodeScope scope = new NodeScope(this::fail);
    scope.enter();
    try {
      NodeRuntime runtime = NodeRuntime.start(config);
      started.complete(null);
      switch (ending.join()) {
        case GRACEFUL -> runtime.stop();
        case ABRUPT -> runtime.abort();
      }
    } catch (Throwable cause) {
      fail(cause);
    } finally {
      try {
        scope.close();
      } finally {
        ended.complete(null);
      }
    }
  }

  /** Keeps the first failure, unless it is a consequence of stopping. */
  private synchronized void fail(Throwable cause) {
    if (!ending.isDone()) {
      failure = cause;
      ending.complete(Ending.ABRUPT);
    }
  }

  public boolean isRunning() {
    return !ending.isDone();
  }

  /** Why the node has stopped by itself, if it has. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  /** Calls the handler if the node stops by itself, once it has ended. */
  void whenFailed(Consumer<Throwable> handler) {
    var unused = ended.thenRun(() -> failure().ifPresent(handler));
  }

  /** Stops the node as SIGTERM would, and waits until its port and files are released. */
  public void stop() {
    end(Ending.GRACEFUL);
  }

  /** As {@link #stop}, without a switchover and without responding to requests in progress. */
  public void kill() {
    end(Ending.ABRUPT);
  }

  private void end(Ending how) {
    ending.complete(how);
    ended.join();
  }
}
