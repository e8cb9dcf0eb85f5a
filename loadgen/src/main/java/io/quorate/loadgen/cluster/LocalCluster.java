package io.quorate.loadgen.cluster;

import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.client.Surroundings;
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

/** A leader and its followers on loopback, each in its own process. Closing this ends them. */
public final class LocalCluster implements AutoCloseable {
  /** Instead of a leader's port: use any free ports. */
  public static final int ANY_PORT = 0;

  /** Where its nodes listen. */
  public static final String HOST = "127.0.0.1";

  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration END_SEEN_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(50);

  /**
   * What to start.
   *
   * @param writeQuorum the leader's {@code WRITE_QUORUM}, or null for its default
   * @param leaderPort the leader's port, its followers take the next ones; or {@link #ANY_PORT}
   * @param logs where the nodes' output goes, one file each
   * @param variables additional environment variables of every node
   * @param data where the nodes keep their data, a directory each; null for memory only. With it,
   *     the node that led last is the leader
   */
  public record Shape(
      int followers,
      @Nullable String writeQuorum,
      DelayRange delays,
      int leaderPort,
      Path logs,
      Map<String, String> variables,
      @Nullable Path data) {

    /** A cluster that keeps its data in memory only. */
    public Shape(
        int followers,
        @Nullable String writeQuorum,
        DelayRange delays,
        int leaderPort,
        Path logs,
        Map<String, String> variables) {
      this(followers, writeQuorum, delays, leaderPort, logs, variables, null);
    }

    /** A cluster without additional environment variables. */
    public Shape(
        int followers, @Nullable String writeQuorum, DelayRange delays, int leaderPort, Path logs) {
      this(followers, writeQuorum, delays, leaderPort, logs, Map.of());
    }

    /** Where a node keeps its data. Node 0 leads first. */
    static Path data(Path all, int node) {
      return all.resolve("node-" + node);
    }

    /** Nodes that keep their data can change roles, so they are not named by role. */
    private String name(int node) {
      return data != null ? "node-" + node : node == 0 ? "leader" : "follower-" + node;
    }

    private int port(int node) {
      return leaderPort == ANY_PORT ? ANY_PORT : leaderPort + node;
    }
  }

  private final Shape shape;
  private final List<String> command;
  private final StopSignal stop;
  private final List<NodeProcess> nodes = new ArrayList<>();

  /** Environment variables of each node, except those that tie it to our process. */
  private final Map<NodeProcess, Map<String, String>> environments = new HashMap<>();

  private final List<NodeUrl> followers = new ArrayList<>();
  private @Nullable NodeUrl leader;

  private LocalCluster(Shape shape, List<String> command, StopSignal stop) {
    this.shape = shape;
    this.command = command;
    this.stop = stop;
  }

  /**
   * Starts a cluster and waits until its leader leads and streams to every follower.
   *
   * @throws Refusal when that fails; no node is left running then
   */
  public static LocalCluster start(Shape shape, HttpClient client, Surroundings surroundings)
      throws Refusal {
    LocalCluster cluster = new LocalCluster(shape, surroundings.nodeCommand(), surroundings.stop());
    try {
      cluster.startNodes();
      cluster.awaitStreaming(new StatusReader(client));
      return cluster;
    } catch (Refusal refusal) {
      cluster.close();
      throw refusal;
    }
  }

  private void startNodes() throws Refusal {
    try {
      Files.createDirectories(shape.logs());
      if (shape.data() != null) {
        Files.createDirectories(shape.data());
      }
    } catch (IOException failed) {
      throw Refusal.failed("cannot make a directory of the cluster: " + failed);
    }
    Map<String, String> following = new HashMap<>(shape.data() == null ? Map.of() : settings());
    following.put("ROLE", "follower");
    for (int follower = 1; follower <= shape.followers(); follower++) {
      startNode(follower, following);
    }
    for (NodeProcess follower : nodes) {
      followers.add(follower.awaitListening(START_LIMIT, stop));
    }
    Map<String, String> leading = new HashMap<>(settings());
    leading.put("ROLE", "leader");
    if (shape.data() != null && !shape.variables().containsKey("FOLLOWER_WRITES")) {
      leading.put("FOLLOWER_WRITES", "forward"); // its address takes all requests whoever leads
    }
    leading.put(
        "FOLLOWER_URLS",
        followers.stream().map(NodeUrl::toString).collect(Collectors.joining(",")));
    leader = startNode(0, leading).awaitListening(START_LIMIT, stop);
  }

  /** Settings of the leader, and of every node that may become the leader. */
  private Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    settings.put("MIN_DELAY_MS", Double.toString(shape.delays().leastMs()));
    settings.put("MAX_DELAY_MS", Double.toString(shape.delays().greatestMs()));
    if (shape.writeQuorum() != null) {
      settings.put("WRITE_QUORUM", shape.writeQuorum());
    }
    return settings;
  }

  private NodeProcess startNode(int number, Map<String, String> role) throws Refusal {
    String name = shape.name(number);
    Map<String, String> own = new HashMap<>();
    own.put("EVENT_LOOPS", "1"); // the nodes share this machine's processors
    own.putAll(shape.variables());
    own.putAll(role);
    if (shape.data() != null) {
      own.put("DATA_DIR", Shape.data(shape.data(), number).toString());
    }
    own.put("BIND_ADDRESS", HOST);
    own.put("PORT", Integer.toString(shape.port(number)));
    NodeProcess node = spawn(name, own);
    nodes.add(node);
    return node;
  }

  private NodeProcess spawn(String name, Map<String, String> own) throws Refusal {
    Map<String, String> variables = new HashMap<>(NodeProcess.passedOn());
    variables.putAll(own);
    variables.put("EXIT_ON_STDIN_CLOSE", "true");
    NodeProcess node =
        NodeProcess.start(name, command, variables, shape.logs().resolve(name + ".log"));
    environments.put(node, own);
    return node;
  }

  private void awaitStreaming(StatusReader reader) throws Refusal {
    long deadlineNanos = System.nanoTime() + START_LIMIT.toNanos();
    while (!isStreaming(reader)) {
      String ended = ended();
      if (ended != null) {
        throw Refusal.failed(ended);
      }
      if (stop.await(POLL)) {
        throw Refusal.failed("stopped before the cluster had started");
      }
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed(
            "the leader had not reached all followers after "
                + START_LIMIT.toSeconds()
                + " s, output in "
                + shape.logs());
      }
    }
  }

  private boolean isStreaming(StatusReader reader) throws Refusal {
    if (shape.data() != null) {
      findLeader(reader);
    }
    return reader.isReady(leader())
        && (shape.data() == null || reader.isLeader(leader()))
        && reader.ownLeader(leader()).streamsTo(followers); // not to nodes that were added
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

  /** Where its leader listens. */
  public NodeUrl leader() {
    return Objects.requireNonNull(leader);
  }

  /** Where its followers listen. */
  public List<NodeUrl> followers() {
    return List.copyOf(followers);
  }

  /** The nodes, followers first. */
  public List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /** The environment variables that make another process this node again, at the same port. */
  public Map<String, String> variables(NodeProcess node) {
    Map<String, String> variables = new HashMap<>(environments.getOrDefault(node, Map.of()));
    NodeUrl url = node.url();
    if (url != null) {
      variables.put("PORT", Integer.toString(url.port()));
    }
    return variables;
  }

  /**
   * Starts a node that has ended again, with the data that it left, at the same port.
   *
   * @throws Refusal when the command cannot be run
   */
  public NodeProcess restart(NodeProcess ended) throws Refusal {
    Map<String, String> own = variables(ended);
    NodeProcess node = spawn(ended.name(), own);
    nodes.set(nodes.indexOf(ended), node);
    return node;
  }

  /** How the first node that is not running any more ended, in one line; null while all run. */
  public @Nullable String ended() {
    for (NodeProcess node : nodes) {
      String ended = node.ended();
      if (ended != null) {
        return ended;
      }
    }
    return null;
  }

  /**
   * As {@link #ended}, but waits for a bounded time: the connections of a dying node break shortly
   * before its end is noticed.
   */
  public @Nullable String awaitEnded() {
    long deadlineNanos = System.nanoTime() + END_SEEN_LIMIT.toNanos();
    String ended = ended();
    while (ended == null && System.nanoTime() < deadlineNanos && !stop.await(POLL)) {
      ended = ended();
    }
    return ended;
  }

  /** Ends all nodes: asks, waits for a bounded time, kills. */
  @Override
  public void close() {
    nodes.forEach(NodeProcess::terminate);
    nodes.forEach(NodeProcess::awaitEndOrKill);
  }
}
