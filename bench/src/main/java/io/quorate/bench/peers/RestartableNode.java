package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node that can be killed and restarted at the same port with the same data. */
public final class RestartableNode implements AutoCloseable {
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(5);

  private final Bench bench;
  private final String name;
  private final NodeUrl url;
  private final Path data;
  private final Map<String, String> variables;
  private @Nullable NodeProcess running;

  /** Prepares a node, but does not start it. */
  public RestartableNode(
      Bench bench, String name, int port, Path data, Map<String, String> variables) {
    this.bench = bench;
    this.name = name;
    this.url = new NodeUrl(LocalCluster.HOST, port);
    this.data = data;
    this.variables = Map.copyOf(variables);
  }

  /** Starts the node without waiting. */
  public NodeProcess start(Map<String, String> extraVariables) throws CommandException {
    if (running != null) {
      throw new IllegalStateException(name + " is already running");
    }
    Map<String, String> all = new HashMap<>(variables);
    all.put("DATA_DIR", data.toString());
    all.putAll(extraVariables);
    NodeProcess started = bench.node(name, url.port(), all);
    running = started;
    return started;
  }

  /** Waits until the started node has bound its port, which until then is free for others. */
  void awaitAccepting() throws CommandException {
    bench.awaitAccepting(Objects.requireNonNull(running), url.port());
  }

  /** Starts the node and returns the seconds until it is ready. */
  public double startReady(Map<String, String> extraVariables) throws CommandException {
    long startNanos = System.nanoTime();
    return bench.awaitReady(start(extraVariables), url, startNanos, READY_TIMEOUT);
  }

  /** Kills the node with SIGKILL, as the OOM killer would, and waits for it to exit. */
  public void kill() throws CommandException {
    NodeProcess killed = running;
    if (killed == null) {
      throw new IllegalStateException(name + " is not running");
    }
    process().ifPresent(ProcessHandle::destroyForcibly);
    String late = name + " is still running after SIGKILL";
    bench.await(() -> killed.exitMessage() != null, EXIT_TIMEOUT, POLL, late);
    close();
  }

  /** The node's process; empty unless the node is running. */
  Optional<ProcessHandle> process() {
    return running == null ? Optional.empty() : ProcessHandle.of(running.pid());
  }

  public NodeUrl url() {
    return url;
  }

  @Override
  public void close() {
    if (running != null) {
      running.close();
      running = null;
    }
  }
}
