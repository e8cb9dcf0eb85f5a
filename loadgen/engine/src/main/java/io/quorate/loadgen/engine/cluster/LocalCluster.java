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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A leader and its followers on loopback, each in its own process. Closing the cluster stops them.
 */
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

    /** Nodes that keep their data can change roles, so they are not named by role. */
    private String name(int node) {
      return data != null ? "node-" + node : node == 0 ? "leader" : "follower-" + node;
    }

    private int port(int node) {
      return leaderPort == ANY_PORT ? ANY_PORT : leaderPort + node;
    }
  }

  private final Config config;
  private final List<String> command;
  private final StopSignal stop;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<NodeUrl> followers = new ArrayList<>();
  private @Nullable NodeUrl leader;

  private LocalCluster(Config config, List<String> command, StopSignal stop) {
    this.config = config;
    this.command = command;
    this.stop = stop;
  }

  /**
   * Starts a cluster and waits until its leader is serving and streams to every follower.
   *
   * @throws CommandException when that fails; no node is left running then
   */
  public static LocalCluster start(Config config, HttpClient client, CommandContext context)
      throws CommandException {
    LocalCluster cluster = new LocalCluster(config, context.nodeCommand(), context.stop());
    try {
      cluster.startNodes();
      cluster.awaitStreaming(new StatusReader(client));
      return cluster;
    } catch (CommandException failure) {
      cluster.close();
      throw failure;
    }
  }

  private void startNodes() throws CommandException {
    try {
      Files.createDirectories(config.logs());
      if (config.data() != null) {
        Files.createDirectories(config.data());
      }
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot create a directory of the cluster: " + FileProblem.describe(failed));
    }
    Map<String, String> followerVariables =
        new HashMap<>(config.data() == null ? Map.of() : settings());
    followerVariables.put("ROLE", "follower");
    for (int follower = 1; follower <= config.followers(); follower++) {
      startNode(follower, followerVariables);
    }
    for (NodeProcess follower : nodes) {
      followers.add(follower.awaitListening(START_TIMEOUT, stop));
    }
    Map<String, String> leaderVariables = new HashMap<>(settings());
    leaderVariables.put("ROLE", "leader");
    leaderVariables.put(
        "FOLLOWER_URLS",
        followers.stream().map(NodeUrl::toString).collect(Collectors.joining(",")));
    leader = startNode(0, leaderVariables).awaitListening(START_TIMEOUT, stop);
  }

  /** Settings of the leader, and of every node that may become the leader. */
  private Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    settings.put("MIN_DELAY_MS", Double.toString(config.delays().minMs()));
    settings.put("MAX_DELAY_MS", Double.toString(config.delays().maxMs()));
    if (config.writeQuorum() != null) {
      settings.put("WRITE_QUORUM", config.writeQuorum());
    }
    return settings;
  }

  private NodeProcess startNode(int number, Map<String, String> role) throws CommandException {
    String name = config.name(number);
    Map<String, String> environment = new HashMap<>();
    environment.put("EVENT_LOOPS", "1"); // the nodes share this machine's CPUs
    environment.putAll(config.variables());
    environment.putAll(role);
    if (!config.zones().isEmpty()) {
      environment.put("ZONE", config.zones().get(number));
    }
    if (config.data() != null) {
      environment.put("DATA_DIR", config.data().resolve(name).toString());
    }
    environment.put("PORT", Integer.toString(config.port(number)));
    NodeProcess node =
        NodeProcess.start(name, command, environment, config.logs().resolve(name + ".log"));
    nodes.add(node);
    return node;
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
    return Objects.requireNonNull(leader);
  }

  /** The followers' URLs. */
  public List<NodeUrl> followers() {
    return List.copyOf(followers);
  }

  /** The nodes, followers first. */
  public List<NodeProcess> nodes() {
    return List.copyOf(nodes);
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
    nodes.forEach(NodeProcess::terminate);
    nodes.forEach(NodeProcess::awaitExitOrKill);
  }
}
