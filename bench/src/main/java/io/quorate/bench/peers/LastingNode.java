package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that can be killed and restarted at the same port with the same data. */
public final class LastingNode implements AutoCloseable {
  private static final Duration READY_LIMIT = Duration.ofMinutes(2);
  private static final Duration END_LIMIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(5);

  private final Bench bench;
  private final String name;
  private final NodeUrl url;
  private final Path data;
  private final Map<String, String> variables;
  private @Nullable NodeProcess running;

  /** Prepares a node, but does not start it. */
  public LastingNode(Bench bench, String name, int port, Path data, Map<String, String> variables) {
    this.bench = bench;
    this.name = name;
    this.url = new NodeUrl(LocalCluster.HOST, port);
    this.data = data;
    this.variables = Map.copyOf(variables);
  }

  /** Starts it without waiting. */
  public NodeProcess start(Map<String, String> more) throws Refusal {
    if (running != null) {
      throw new IllegalStateException(name + " runs");
    }
    Map<String, String> all = new HashMap<>(variables);
    all.put("DATA_DIR", data.toString());
    all.putAll(more);
    NodeProcess started = bench.node(name, url.port(), all);
    running = started;
    return started;
  }

  /** Starts it, and returns the seconds until it is ready. */
  public double startReady(Map<String, String> more) throws Refusal {
    long startNanos = System.nanoTime();
    return bench.awaitReady(start(more), url, startNanos, READY_LIMIT);
  }

  /** Starts it, and waits until it has read its data. */
  public void startAnswering() throws Refusal {
    start(Map.of());
    long deadlineNanos = System.nanoTime() + READY_LIMIT.toNanos();
    while (bench.client().ask(url, Request.get("/v1/status"), END_LIMIT).status() != Response.OK) {
      String ended = ended();
      if (ended != null) {
        throw Refusal.failed(ended);
      }
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed(
            name + " has not read its data after " + READY_LIMIT.toSeconds() + " s");
      }
      bench.pause(POLL);
    }
  }

  /** Kills it at once, like a system that is out of memory, and waits until it is gone. */
  public void kill() throws Refusal {
    NodeProcess killed = running;
    if (killed == null) {
      throw new IllegalStateException(name + " does not run");
    }
    ProcessHandle.of(killed.pid()).ifPresent(ProcessHandle::destroyForcibly);
    long deadlineNanos = System.nanoTime() + END_LIMIT.toNanos();
    while (killed.ended() == null) {
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed(name + " runs on though it was killed");
      }
      bench.pause(POLL);
    }
    close();
  }

  /** How it ended although nobody stopped it, in one line; null if it did not. */
  public @Nullable String ended() {
    return running == null ? null : running.ended();
  }

  public NodeUrl url() {
    return url;
  }

  /** Its data directory. */
  public Path data() {
    return data;
  }

  @Override
  public void close() {
    if (running != null) {
      running.close();
      running = null;
    }
  }
}
