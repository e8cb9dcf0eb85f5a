package io.quorate.bench.tools;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What experiments share: nodes, tools, time, and directories for their files while they run.
 *
 * @param scratch a directory that is removed at the end of the run
 * @param disk the parent of all data directories of nodes and other servers
 */
public record Bench(Plan plan, HttpClient client, CommandContext context, Path scratch, Path disk) {
  public static final int FOLLOWERS = 5;
  public static final DelayRange NO_DELAY = new DelayRange(0, 0);

  /** Large enough that {@code quorate node} would keep its default collector, as nodes here do. */
  public static final List<String> HEAP = List.of("-Xmx1g");

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration READY_POLL = Duration.ofMillis(5);
  private static final Duration ACCEPT_POLL = Duration.ofMillis(50);
  private static final int CONNECT_TIMEOUT_MILLIS = 200;

  static {
    // Loads the parser, which would otherwise happen during a measurement.
    Json.parse(new byte[] {'{', '}'});
  }

  /** The same bench, whose nodes get these Java options for their heap. */
  public Bench withHeap(List<String> options) {
    return withNodeCommand(NodeCommand.withHeap(NodeCommand.NODE_MAIN, options));
  }

  /** The same bench, whose nodes are started with this command. */
  public Bench withNodeCommand(List<String> command) {
    return new Bench(
        plan,
        client,
        new CommandContext(context.out(), context.terminal(), context.stop(), command),
        scratch,
        disk);
  }

  /** The same bench, whose requests go through this client. */
  public Bench withClient(HttpClient other) {
    return new Bench(plan, other, context, scratch, disk);
  }

  /** A new directory on the measured disk. */
  public ScratchDirectory dataDirectory() throws CommandException {
    return ScratchDirectory.in(disk, "--out", "quorate-bench-");
  }

  /** A leader with this many followers and no injected delay, which stops when it is closed. */
  public LocalCluster cluster(int followers) throws CommandException {
    return cluster(followers, Map.of(), context);
  }

  /**
   * As {@link #cluster(int)}.
   *
   * @param variables additional environment variables of every node
   * @param nodeContext contains the command that starts a node
   */
  public LocalCluster cluster(
      int followers, Map<String, String> variables, CommandContext nodeContext)
      throws CommandException {
    return cluster(followers, variables, nodeContext, null);
  }

  /** A leader with this many followers, each with its own directory below {@code data}. */
  public LocalCluster clusterOnDisk(int followers, Path data, String fsync)
      throws CommandException {
    return clusterOnDisk(followers, data, Map.of("FSYNC", fsync));
  }

  /** The same, with additional environment variables of every node. */
  public LocalCluster clusterOnDisk(int followers, Path data, Map<String, String> variables)
      throws CommandException {
    return cluster(followers, variables, context, data);
  }

  private LocalCluster cluster(
      int followers, Map<String, String> variables, CommandContext nodeContext, @Nullable Path data)
      throws CommandException {
    Path logs = scratch.resolve("cluster-" + System.nanoTime());
    return LocalCluster.start(
        new LocalCluster.Config(
            followers, null, NO_DELAY, LocalCluster.ANY_PORT, logs, variables, data, List.of()),
        client,
        nodeContext);
  }

  /** Starts a Java program of ours like a node; it prints where it listens. */
  public NodeProcess program(String name, Class<?> main, List<String> arguments)
      throws CommandException {
    List<String> command = new ArrayList<>(NodeCommand.withHeap(main.getName(), HEAP));
    command.addAll(arguments);
    return NodeProcess.start(name, command, Map.of(), log(name));
  }

  /** Starts a third-party server under a {@link ProcessGuard}. */
  public NodeProcess server(String name, List<String> command) throws CommandException {
    return NodeProcess.start(name, ProcessGuard.wrap(command), Map.of(), log(name));
  }

  /** Runs a {@link Command} to its end and returns what it printed. */
  public String run(String name, List<String> command, Duration limit) throws CommandException {
    return Command.run(name, command, scratch, limit, context.stop());
  }

  /** Names recur, and each process needs a log of its own. */
  private Path log(String name) {
    return scratch.resolve(name + "-" + System.nanoTime() + ".log");
  }

  /** Starts a leader without followers. */
  public NodeProcess loneLeader(String name, int port, Map<String, String> variables)
      throws CommandException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("ROLE", "leader");
    return node(name, port, all);
  }

  /**
   * Starts a single node.
   *
   * @param variables additional environment variables
   */
  public NodeProcess node(String name, int port, Map<String, String> variables)
      throws CommandException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("PORT", Integer.toString(port));
    return NodeProcess.start(name, context.nodeCommand(), all, log(name));
  }

  /**
   * Waits until a node is ready and returns the seconds since its start.
   *
   * @param startNanos when it was started
   */
  public double awaitReady(NodeProcess node, NodeUrl url, long startNanos, Duration limit)
      throws CommandException {
    StatusReader reader = new StatusReader(client);
    while (!reader.isReady(url)) {
      String ended = node.exitMessage();
      if (ended != null) {
        throw CommandException.failed(ended);
      }
      if (System.nanoTime() - startNanos > limit.toNanos()) {
        throw CommandException.failed(
            node.name() + " is not ready after " + limit.toSeconds() + " s: see /readyz");
      }
      pause(READY_POLL);
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Waits until something accepts connections there. */
  public void awaitAccepting(NodeProcess server, int port) throws CommandException {
    String late = server.name() + " does not listen after " + START_TIMEOUT.toSeconds() + " s";
    await(() -> accepts(port), server::exitMessage, START_TIMEOUT, ACCEPT_POLL, late);
  }

  private static boolean accepts(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** A state that is polled for. */
  public interface Condition {
    boolean holds() throws CommandException;
  }

  /** Polls until the condition holds, or fails with the message {@code late} after the limit. */
  public void await(Condition condition, Duration limit, Duration poll, String late)
      throws CommandException {
    await(condition, () -> null, limit, poll, late);
  }

  /** The same, but fails as soon as the awaited process has an exit message. */
  public void await(
      Condition condition,
      Supplier<@Nullable String> exit,
      Duration limit,
      Duration poll,
      String late)
      throws CommandException {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    while (!condition.holds()) {
      String ended = exit.get();
      if (ended != null || System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(ended == null ? late : ended);
      }
      pause(poll);
    }
  }

  /** Waits for {@code time}, unless the user requests a stop. */
  public void pause(Duration time) throws CommandException {
    if (context.stop().await(time)) {
      throw CommandException.failed(StopSignal.STOPPED);
    }
  }

  /** Fails if the user has requested a stop. */
  public void failIfStopped() throws CommandException {
    pause(Duration.ZERO);
  }

  /** How many keys a node holds. */
  public long keys(NodeUrl node) throws CommandException {
    return statusNumber(node, "keys");
  }

  /** A number from the status of a node. */
  public long statusNumber(NodeUrl node, String field) throws CommandException {
    JsonNode number = status(node).path(field);
    if (!number.isIntegralNumber()) {
      throw CommandException.failed(node + " reports no " + field + " in its status");
    }
    return number.longValue();
  }

  /** The status of a node. */
  public JsonNode status(NodeUrl node) throws CommandException {
    Response response = client.execute(node, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    JsonNode status = response.as(ObjectNode.class);
    if (status == null) {
      throw CommandException.failed(node + " returned no status: " + response.describe());
    }
    return status;
  }

  /** Prints which of the plan's rounds begins. */
  public void printRound(String what, int round) {
    printProgress(what + ", round " + round + " of " + plan.rounds());
  }

  /** Prints what is being measured. */
  public void printProgress(String line) {
    context.out().println(line);
  }
}
