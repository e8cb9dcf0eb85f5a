package io.quorate.testkit;

import io.quorate.client.QuorateClient;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.LoopbackPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/**
 * Real nodes in this JVM, on free loopback ports and with their data in a temporary directory.
 * Clusters are independent of each other. Thread-safe.
 *
 * <pre>{@code
 * try (QuorateCluster cluster = QuorateCluster.start(3)) {
 *   cluster.client().put("greeting", "hello");
 *   cluster.killLeader();
 *   String greeting = cluster.client().get("greeting").orElseThrow().text();
 * }
 * }</pre>
 *
 * <p>A call that waits throws an {@link IllegalStateException} after 30 seconds, or if a node has
 * failed.
 */
public final class QuorateCluster implements AutoCloseable {
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);
  private static final long POLL_MILLIS = 20;

  private final List<LoopbackPort> ports;
  private final Path directory;
  private final String urls;
  private final Transport probes;
  private final QuorateClient client;
  private final List<QuorateNode> nodes = new CopyOnWriteArrayList<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  private QuorateCluster(ClusterBuilder settings, List<LoopbackPort> ports) throws IOException {
    this.ports = ports;
    this.directory = Files.createTempDirectory("quorate-testkit-");
    this.urls = ports.stream().map(settings::url).collect(Collectors.joining(","));
    this.probes = new Transport(settings.credentials);
    this.client = QuorateClient.builder(urls).credentials(settings.credentials).build();
  }

  /** Starts this many nodes, and waits until all serve. A failover needs three. */
  public static QuorateCluster start(int nodes) {
    return builder(nodes).start();
  }

  static QuorateCluster start(ClusterBuilder settings) {
    QuorateCluster cluster = allocate(settings);
    try {
      // The first node leads. Started last, it reaches its followers at the first attempt.
      for (int index = settings.nodes - 1; index >= 0; index--) {
        LoopbackPort port = cluster.ports.get(index);
        Path data = cluster.directory.resolve("node-" + index);
        cluster.nodes.add(
            0,
            new QuorateNode(
                settings.url(port), settings.variablesOfNode(port, cluster.urls, data)));
      }
      cluster.awaitReady();
      return cluster;
    } catch (RuntimeException | Error failure) {
      try (cluster) {
        throw failure;
      }
    }
  }

  private static QuorateCluster allocate(ClusterBuilder settings) {
    List<LoopbackPort> ports = new ArrayList<>();
    try {
      while (ports.size() < settings.nodes) {
        ports.add(LoopbackPort.reserve());
      }
      return new QuorateCluster(settings, ports);
    } catch (IOException failed) {
      ports.forEach(LoopbackPort::close);
      throw new UncheckedIOException(failed);
    }
  }

  /** The settings for a cluster of this many nodes. */
  public static ClusterBuilder builder(int nodes) {
    return new ClusterBuilder(nodes, Credentials.NONE, Map.of());
  }

  /** The URLs of all nodes, comma-separated, as {@link QuorateClient#connect} takes them. */
  public String urls() {
    return urls;
  }

  /** A client that is closed with the cluster. */
  public QuorateClient client() {
    return client;
  }

  /** All nodes, including the stopped ones. */
  public List<QuorateNode> nodes() {
    return List.copyOf(nodes);
  }

  /** Waits until a leader serves, and returns it. */
  public QuorateNode leader() {
    return await(
        "a leader", () -> running().filter(node -> leads(node) && isReady(node)).findFirst());
  }

  /** The running nodes other than the {@link #leader}. */
  public List<QuorateNode> followers() {
    QuorateNode leader = leader();
    return running().filter(node -> !node.equals(leader)).toList();
  }

  /** {@linkplain QuorateNode#stop Stops} the leader, and returns it. */
  public QuorateNode stopLeader() {
    QuorateNode leader = leader();
    leader.stop();
    return leader;
  }

  /** {@linkplain QuorateNode#kill Kills} the leader, and returns it without waiting for another. */
  public QuorateNode killLeader() {
    QuorateNode leader = leader();
    leader.kill();
    return leader;
  }

  /** Stops and starts the leader, and waits until it serves again, usually as a follower. */
  public QuorateNode restartLeader() {
    QuorateNode former = stopLeader();
    former.start();
    awaitReady();
    return former;
  }

  /** Waits until there is a leader, and all running nodes serve. */
  public void awaitReady() {
    await(
        "all nodes to serve",
        () -> Optional.of(leader()).filter(leader -> running().allMatch(this::isReady)));
  }

  private Stream<QuorateNode> running() {
    return nodes.stream().filter(QuorateNode::isRunning);
  }

  private boolean leads(QuorateNode node) {
    return get(node, "/v1/status")
        .filter(status -> status.json().getString("role", "").equals("leader"))
        .isPresent();
  }

  private boolean isReady(QuorateNode node) {
    return get(node, "/readyz").filter(response -> response.status() == 200).isPresent();
  }

  private Optional<Response> get(QuorateNode node, String path) {
    try {
      Response response =
          probes.send(
              Objects.requireNonNull(NodeUrl.parse(node.url())), Request.get(path), MAX_WAIT);
      if (response.status() == 401 || response.status() == 403) {
        throw wrongCredentials(response.describe());
      }
      return Optional.of(response);
    } catch (IOException failed) {
      if (failed.getCause() instanceof SSLHandshakeException && node.isRunning()) {
        throw wrongCredentials(failed.getCause().toString());
      }
      return Optional.empty();
    }
  }

  private static IllegalStateException wrongCredentials(String cause) {
    return new IllegalStateException(
        cause + "; pass the CA and a token to ClusterBuilder.credentials");
  }

  private QuorateNode await(String what, Supplier<Optional<QuorateNode>> poll) {
    long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
    while (true) {
      if (closed.get()) {
        throw new IllegalStateException("the cluster is closed");
      }
      nodes.forEach(QuorateNode::checkNotFailed);
      Optional<QuorateNode> found = poll.get();
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new IllegalStateException(
            "timed out waiting for "
                + what
                + "; "
                + running().count()
                + " of "
                + nodes.size()
                + " nodes are running");
      }
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for " + what, interrupted);
      }
    }
  }

  Path directory() {
    return directory;
  }

  /**
   * Closes the client, stops all nodes, and deletes their data.
   *
   * @throws IllegalStateException afterwards, if a node had failed by itself
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    try {
      client.close();
    } finally {
      probes.close();
      nodes.forEach(QuorateNode::close);
      ports.forEach(LoopbackPort::close);
      deleteDirectory();
    }
    nodes.forEach(QuorateNode::checkNotFailed);
  }

  private void deleteDirectory() {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
