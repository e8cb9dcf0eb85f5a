package io.quorate.bench.tools;

import io.quorate.charts.json.JsonValue;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.client.Surroundings;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What experiments share: nodes, tools, time, and directories for their files while they run.
 *
 * @param scratch a directory that is removed at the end of the run
 * @param disk the parent of all data directories of nodes and other servers
 */
public record Bench(
    Plan plan, HttpClient client, Surroundings surroundings, Path scratch, Path disk) {
  public static final int FOLLOWERS = 5;
  public static final DelayRange NO_DELAY = new DelayRange(0, 0);
  public static final DelayRange DELAY = new DelayRange(0.1, 1);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration READY_POLL = Duration.ofMillis(5);

  /** A leader with this many followers and no injected delay, which stops when it is closed. */
  public LocalCluster cluster(int followers) throws Refusal {
    return cluster(followers, Map.of(), surroundings);
  }

  /**
   * As {@link #cluster(int)}.
   *
   * @param variables additional environment variables of every node
   * @param nodeContext contains the command that starts a node
   */
  public LocalCluster cluster(int followers, Map<String, String> variables, Surroundings nodeContext)
      throws Refusal {
    return cluster(followers, variables, nodeContext, null);
  }

  /** A leader with this many followers, each with its own directory below {@code data}. */
  public LocalCluster clusterOnDisk(int followers, Path data, String fsync) throws Refusal {
    return cluster(followers, Map.of("FSYNC", fsync), surroundings, data);
  }

  private LocalCluster cluster(
      int followers, Map<String, String> variables, Surroundings nodeContext, @Nullable Path data)
      throws Refusal {
    Path logs = scratch.resolve("cluster-" + System.nanoTime());
    return LocalCluster.start(
        new LocalCluster.Shape(
            followers, null, NO_DELAY, LocalCluster.ANY_PORT, logs, variables, data),
        client,
        nodeContext);
  }

  /** Starts a Java program of ours like a node; it prints where it listens. */
  public NodeProcess program(String name, Class<?> main, List<String> arguments) throws Refusal {
    List<String> command = new ArrayList<>(NodeCommand.of(main.getName()));
    command.addAll(arguments);
    return NodeProcess.start(name, command, NodeProcess.passedOn(), log(name));
  }

  /** Starts a third-party server under a {@link Guard}. */
  public NodeProcess server(String name, List<String> command) throws Refusal {
    return NodeProcess.start(name, Guard.over(command), NodeProcess.passedOn(), log(name));
  }

  Path log(String name) {
    return scratch.resolve(name + ".log");
  }

  /** Starts a leader without followers. */
  public NodeProcess loneLeader(int port) throws Refusal {
    return node("leader", port, Map.of("ROLE", "leader"));
  }

  /**
   * Starts a single node.
   *
   * @param variables additional environment variables
   */
  public NodeProcess node(String name, int port, Map<String, String> variables) throws Refusal {
    Map<String, String> all = new HashMap<>(NodeProcess.passedOn());
    all.put("BIND_ADDRESS", LocalCluster.HOST);
    all.put("PORT", Integer.toString(port));
    all.put("EXIT_ON_STDIN_CLOSE", "true");
    all.putAll(variables);
    return NodeProcess.start(name, surroundings.nodeCommand(), all, log(name + "-" + port));
  }

  /**
   * Waits until a node is ready and returns the seconds since its start.
   *
   * @param startNanos when it was started
   */
  public double awaitReady(NodeProcess node, NodeUrl url, long startNanos, Duration limit)
      throws Refusal {
    StatusReader reader = new StatusReader(client);
    while (!reader.isReady(url)) {
      String ended = node.ended();
      if (ended != null) {
        throw Refusal.failed(ended);
      }
      if (System.nanoTime() - startNanos > limit.toNanos()) {
        throw Refusal.failed(
            node.name() + " is not ready after " + limit.toSeconds() + " s: see /readyz");
      }
      pause(READY_POLL);
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Waits until something accepts connections there. */
  public void awaitAccepting(NodeProcess server, int port) throws Refusal {
    long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!Ports.accepts(port)) {
      String ended = server.ended();
      if (ended != null) {
        throw Refusal.failed(ended);
      }
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed(
            server.name() + " does not listen after " + START_TIMEOUT.toSeconds() + " s");
      }
      pause(Duration.ofMillis(50));
    }
  }

  /** Waits for {@code time}, unless the user requests a stop. */
  public void pause(Duration time) throws Refusal {
    if (surroundings.stop().await(time)) {
      throw Refusal.failed(StopSignal.STOPPED);
    }
  }

  /** Makes a leader inject this delay, and discard its measurements of earlier delays. */
  public void setDelay(NodeUrl leader, DelayRange delay) throws Refusal {
    String json =
        "{\"min_delay_ms\":" + delay.leastMs() + ",\"max_delay_ms\":" + delay.greatestMs() + "}";
    Response response = client.ask(leader, Request.patchJson("/v1/config", json), RESPONSE_TIMEOUT);
    if (response.status() != Response.OK) {
      throw Refusal.failed("PATCH /v1/config " + json + ": " + response.describe());
    }
  }

  /** How many keys a node holds. */
  public long keys(NodeUrl node) throws Refusal {
    return statusNumber(node, "keys");
  }

  /** A number from the status of a node. */
  public long statusNumber(NodeUrl node, String field) throws Refusal {
    Long number = status(node).getLong(field);
    if (number == null) {
      throw Refusal.failed(node + " reports no " + field + " in its status");
    }
    return number;
  }

  /** The status of a node. */
  public JsonValue status(NodeUrl node) throws Refusal {
    Response response = client.ask(node, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    JsonValue status = response.status() == Response.OK ? JsonValue.parseObject(response.body()) : null;
    if (status == null) {
      throw Refusal.failed(node + " returned no status: " + response.describe());
    }
    return status;
  }

  /** Prints what is being measured. */
  public void say(String line) {
    surroundings.out().println(line);
  }
}
