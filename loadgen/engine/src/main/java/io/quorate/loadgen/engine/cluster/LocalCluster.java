package io.quorate.loadgen.engine.cluster;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.FileProblem;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A leader and its followers on loopback, in child processes. Closing the cluster stops them. */
public final class LocalCluster implements AutoCloseable {
  /** Instead of a leader's port: use any free ports. */
  public static final int ANY_PORT = 0;

  /** The address that the nodes bind to. */
  public static final String HOST = LoopbackPort.HOST;

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration EXIT_DETECTION_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(50);

  /**
   * The cluster to start.
   *
   * @param writeQuorum the leader's {@code WRITE_QUORUM}, or null for its default
   * @param leaderPort the leader's port, its followers take the next ones; or {@link #ANY_PORT}
   * @param logs where the nodes' output goes, one file each
   * @param variables additional environment variables of every node
   * @param data where the nodes keep their data, a directory each; null for memory only. With
   *     existing data, the most recent leader resumes
   * @param zones the first leader's, then each follower's; empty for none
   */
  public record Config(
      int followers,
      @Nullable String writeQuorum,
      DelayRange delays,
      int leaderPort,
      Path logs,
      Map<String, String> variables,
      @Nullable Path data,
      List<String> zones) {

    int port(int node) {
      return leaderPort == ANY_PORT ? ANY_PORT : leaderPort + node;
    }
  }

  /** One of the ways in which a {@link NodeStarter} starts the nodes. */
  private interface Start {
    List<NodeUrl> run(NodeStarter starter) throws CommandException;
  }

  private final Config config;
  private final StopSignal stop;
  private final List<NodeProcess> nodes;
  private final List<NodeUrl> urls;
  private final List<NodeUrl> followers;
  private NodeUrl leader;

  private LocalCluster(
      Config config, StopSignal stop, List<NodeProcess> nodes, List<NodeUrl> urls) {
    this.config = config;
    this.stop = stop;
    this.nodes = nodes;
    this.urls = List.copyOf(urls);
    leader = urls.get(0);
    followers = new ArrayList<>(urls.subList(1, urls.size()));
  }

  /**
   * Starts a process for each node, and waits until the leader is serving and streams to every
   * follower.
   *
   * @throws CommandException when that fails; no node is left running then
   */
  public static LocalCluster start(Config config, HttpClient client, CommandContext context)
      throws CommandException {
    return start(config, client, context, starter -> starter.startProcesses(context.nodeCommand()));
  }

  /**
   * As {@link #start}, for a cluster whose roles stay as they are. The nodes get any free ports,
   * and the IDs {@code leader}, {@code follower-1} and so on. Without data, they share one process.
   *
   * @param sharedCommand the command of that process
   */
  public static LocalCluster startNamed(
      Config config, List<String> sharedCommand, HttpClient client, CommandContext context)
      throws CommandException {
    Start start =
        config.data() == null
            ? starter -> starter.startSharedProcess(sharedCommand)
            : starter -> starter.startNamedProcesses(context.nodeCommand());
    return start(config, client, context, start);
  }

  private static LocalCluster start(
      Config config, HttpClient client, CommandContext context, Start start)
      throws CommandException {
    createDirectories(config);
    NodeStarter starter = new NodeStarter(config, START_TIMEOUT, context.stop());
    try {
      List<NodeUrl> urls = start.run(starter);
      LocalCluster cluster = new LocalCluster(config, context.stop(), starter.processes(), urls);
      cluster.awaitStreaming(new StatusReader(client));
      return cluster;
    } catch (CommandException failure) {
      stopAll(starter.processes());
      throw failure;
    }
  }

  private static void createDirectories(Config config) throws CommandException {
    try {
      Files.createDirectories(config.logs());
      if (config.data() != null) {
        Files.createDirectories(config.data());
      }
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot create a directory of the cluster: " + FileProblem.describe(failed));
    }
  }

  private void awaitStreaming(StatusReader reader) throws CommandException {
    long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!isStreaming(reader)) {
      String ended = exitMessage();
      if (ended != null) {
        throw CommandException.failed(ended);
      }
      if (stop.await(POLL)) {
        throw CommandException.failed("stopped before the cluster had started");
      }
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "the leader had not reached all followers after "
                + START_TIMEOUT.toSeconds()
                + " s, output in "
                + config.logs()
                + (config.data() == null
                    ? ""
                    : "; if the members of this cluster were ever changed, it needs its earlier ports"));
      }
    }
  }

  private boolean isStreaming(StatusReader reader) throws CommandException {
    if (config.data() != null) {
      findLeader(reader);
    }
    return reader.isReady(leader())
        && (config.data() == null || reader.isLeader(leader()))
        && reader
            .leaderStatus(leader())
            .streamsTo(followers); // ignores nodes that were added later
  }

  /** Finds the current leader, which may not be the node that led first. */
  private void findLeader(StatusReader reader) {
    for (int follower = 0; follower < followers.size(); follower++) {
      NodeUrl node = followers.get(follower);
      if (reader.isLeader(node) && !reader.isLeader(leader())) {
        followers.set(follower, leader());
        leader = node;
      }
    }
  }

  /** The leader's URL. */
  public NodeUrl leader() {
    return leader;
  }

  /** The followers' URLs. */
  public List<NodeUrl> followers() {
    return List.copyOf(followers);
  }

  /** The URL of the first leader, then those of its followers, whichever node leads now. */
  List<NodeUrl> urls() {
    return urls;
  }

  /** The nodes' processes, followers first; only one if the nodes share it. */
  public List<NodeProcess> nodes() {
    return nodes;
  }

  public boolean sharesOneProcess() {
    return nodes.size() < urls.size();
  }

  /** A one-line description of the first exited node; null while all are running. */
  public @Nullable String exitMessage() {
    for (NodeProcess node : nodes) {
      String ended = node.exitMessage();
      if (ended != null) {
        return ended;
      }
    }
    return null;
  }

  /**
   * As {@link #exitMessage}, but waits for a bounded time: the connections of a dying node break
   * shortly before its exit is detected.
   */
  public @Nullable String awaitExitMessage() {
    long deadlineNanos = System.nanoTime() + EXIT_DETECTION_TIMEOUT.toNanos();
    String ended = exitMessage();
    while (ended == null && System.nanoTime() < deadlineNanos && !stop.await(POLL)) {
      ended = exitMessage();
    }
    return ended;
  }

  /** Stops all nodes: SIGTERM, then SIGKILL after a timeout. */
  @Override
  public void close() {
    stopAll(nodes);
  }

  private static void stopAll(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::terminate);
    nodes.forEach(NodeProcess::awaitExitOrKill);
  }
}
