package io.quorate.it;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts nodes for one test, as processes or containers, and ends them after it. Their logs are in
 * {@code target/nodes}, one directory per test. If the test fails, the end of each log is printed,
 * and the disks of processes are kept.
 */
final class Nodes implements BeforeEachCallback, AfterEachCallback {

  private static final int SHOWN_LINES = 40;

  private final List<NodeHandle> started = new ArrayList<>();
  private final List<EngineNetwork> networks = new ArrayList<>();
  private final List<EngineVolume> volumes = new ArrayList<>();
  private Path logs = Path.of("target", "nodes");

  /** A cluster of processes whose leader streams to every follower that was started. */
  ProcessCluster processes(ClusterPlan plan) {
    return processesOn(logs, plan);
  }

  /** The same, with logs and disks in this directory, which may already hold some. */
  ProcessCluster processesOn(Path directory, ClusterPlan plan) {
    ProcessCluster cluster = ProcessCluster.start(plan, directory, started::add);
    cluster.awaitStreaming();
    return cluster;
  }

  /**
   * A cluster of containers whose leader streams to every follower that was started.
   *
   * @param insides number of networks that the followers are spread over
   */
  ContainerCluster containers(ClusterPlan plan, int insides) {
    ContainerCluster cluster = unstarted(plan, insides);
    cluster.start();
    cluster.awaitStreaming();
    return cluster;
  }

  /** A cluster of containers that the test starts itself, in its own order. */
  ContainerCluster unstarted(ClusterPlan plan, int insides) {
    EngineNetwork outside = network(EngineNetwork::outside);
    List<EngineNetwork> made =
        IntStream.range(0, insides).mapToObj(inside -> network(EngineNetwork::inside)).toList();
    return ContainerCluster.make(plan, outside, made, logs, this::volume, started::add);
  }

  private EngineVolume volume() {
    EngineVolume volume = EngineVolume.make();
    volumes.add(volume);
    return volume;
  }

  private EngineNetwork network(Supplier<EngineNetwork> making) {
    EngineNetwork network = making.get();
    networks.add(network);
    return network;
  }

  /** A running follower that has no leader yet, and knows one by {@link HandWrittenLink#TOKEN}. */
  NodeHandle follower() {
    ClusterPlan plan = ClusterPlan.of(1).everywhere("CLUSTER_TOKEN", HandWrittenLink.TOKEN);
    return process("follower", plan.variablesOfFollower());
  }

  /** A single node in a running process, without a disk. */
  ProcessNode process(String name, Map<String, String> variables) {
    ProcessNode node = unstarted(name, variables, null);
    node.start();
    return node;
  }

  /** A single node in a process that the test starts itself. */
  ProcessNode unstarted(String name, Map<String, String> variables, @Nullable DiskDirectory disk) {
    int heapMegabytes = ClusterPlan.of(0).heapMegabytes();
    ProcessNode node =
        new ProcessNode(name, variables, heapMegabytes, logs.resolve(name + ".log"), disk);
    started.add(node);
    return node;
  }

  /** The same, with a disk of its own. It is in no cluster until another node makes contact. */
  ProcessNode unstarted(String name, ClusterPlan plan) {
    DiskDirectory disk = new DiskDirectory(logs.resolve(name + ".disk").toAbsolutePath());
    return unstarted(name, plan.nodeVariables(), disk);
  }

  /**
   * One more running node with a disk, which the cluster of this test reaches and does not know.
   */
  NodeHandle newcomer(ClusterPlan plan) {
    NodeHandle node = unstarted("follower-" + started.size(), plan);
    node.start();
    return node;
  }

  /** A directory for the files of this test. */
  Path directory() {
    try {
      return Files.createDirectories(logs.toAbsolutePath());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    String test = context.getRequiredTestMethod().getName();
    String call = context.getDisplayName().replaceAll("[^A-Za-z0-9]+", "-");
    logs =
        Path.of("target", "nodes", Access.isClosed() ? "tls" : "plain")
            .resolve(context.getRequiredTestClass().getSimpleName())
            .resolve(call.startsWith(test) ? test : test + "-" + call);
    new DiskDirectory(logs.toAbsolutePath()).wipe();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    try {
      CompletableFuture.allOf(
              started.stream()
                  .map(node -> CompletableFuture.runAsync(node::discard))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
      networks.forEach(EngineNetwork::remove);
      volumes.forEach(EngineVolume::remove);
    } finally {
      if (context.getExecutionException().isPresent()) {
        started.forEach(Nodes::showEndOfLog);
      } else {
        started.forEach(Nodes::dropDisk);
      }
      started.clear();
      networks.clear();
      volumes.clear();
    }
  }

  private static void dropDisk(NodeHandle node) {
    if (node instanceof ProcessNode process && process.hasDisk()) {
      process.wipe();
    }
  }

  private static void showEndOfLog(NodeHandle node) {
    List<String> lines = node.printed().lines().toList();
    System.out.println("---- " + node.name());
    lines
        .subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())
        .forEach(System.out::println);
  }
}
