package io.quorate.it;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.FakeLeader;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.EngineNetwork;
import io.quorate.it.support.container.EngineVolume;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Unchecked;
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
 * A JUnit extension that starts nodes for one test, as processes or containers, and destroys them
 * afterwards. Logs go to {@code target/nodes}, one directory per test. If the test fails, the tail
 * of each log is printed, and the disks of processes are kept.
 */
public final class Nodes implements BeforeEachCallback, AfterEachCallback {

  private static final int TAIL_LINES = 40;

  private final List<NodeHandle> started = new ArrayList<>();
  private final List<EngineNetwork> networks = new ArrayList<>();
  private final List<EngineVolume> volumes = new ArrayList<>();
  private Path logs = Path.of("target", "nodes");

  /** A cluster of processes whose leader streams to every follower that was started. */
  public ProcessCluster processes(ClusterPlan plan) {
    return processesOn(logs, plan);
  }

  /** The same, with logs and disks in this directory, which may already hold some. */
  public ProcessCluster processesOn(Path directory, ClusterPlan plan) {
    ProcessCluster cluster = ProcessCluster.start(plan, directory, started::add);
    cluster.awaitStreaming();
    return cluster;
  }

  /**
   * A cluster of containers whose leader streams to every follower that was started.
   *
   * @param peerNetworks number of networks that the followers are spread over
   */
  public ContainerCluster containers(ClusterPlan plan, int peerNetworks) {
    ContainerCluster cluster = unstarted(plan, peerNetworks);
    cluster.start();
    cluster.awaitStreaming();
    return cluster;
  }

  /** A cluster of containers that the test starts itself, in its own order. */
  public ContainerCluster unstarted(ClusterPlan plan, int peerNetworks) {
    EngineNetwork clientNetwork = network(EngineNetwork::forClients);
    List<EngineNetwork> created =
        IntStream.range(0, peerNetworks)
            .mapToObj(index -> network(EngineNetwork::forPeers))
            .toList();
    return ContainerCluster.create(plan, clientNetwork, created, logs, this::volume, started::add);
  }

  private EngineVolume volume() {
    EngineVolume volume = EngineVolume.createNew();
    volumes.add(volume);
    return volume;
  }

  private EngineNetwork network(Supplier<EngineNetwork> factory) {
    EngineNetwork network = factory.get();
    networks.add(network);
    return network;
  }

  /**
   * A running follower that has no leader yet, and authenticates leaders by {@code
   * FakeLeader#TOKEN}.
   */
  public NodeHandle follower() {
    ClusterPlan plan = ClusterPlan.of(1).everywhere("CLUSTER_TOKEN", FakeLeader.TOKEN);
    return process("follower", plan.variablesOfFollower());
  }

  /** A single node in a running process, without a disk. */
  public ProcessNode process(String name, Map<String, String> variables) {
    ProcessNode node = unstarted(name, variables, null);
    node.start();
    return node;
  }

  /** A single node in a process that the test starts itself. */
  public ProcessNode unstarted(
      String name, Map<String, String> variables, @Nullable DiskDirectory disk) {
    return unstarted(name, variables, disk, ClusterPlan.of(0).heapMegabytes());
  }

  private ProcessNode unstarted(
      String name, Map<String, String> variables, @Nullable DiskDirectory disk, int heapMegabytes) {
    ProcessNode node =
        new ProcessNode(name, variables, heapMegabytes, logs.resolve(name + ".log"), disk);
    started.add(node);
    return node;
  }

  /**
   * The same, with a disk of its own. The node belongs to no cluster until another node makes
   * contact.
   */
  public ProcessNode unstarted(String name, ClusterPlan plan) {
    DiskDirectory disk = new DiskDirectory(logs.resolve(name + ".disk").toAbsolutePath());
    return unstarted(name, plan.nodeVariables(), disk, plan.heapMegabytes());
  }

  /**
   * Starts one more node with a disk. The test's cluster can reach the node, which is not yet a
   * member.
   */
  public NodeHandle joiningNode(ClusterPlan plan) {
    NodeHandle node = unstarted("follower-" + started.size(), plan);
    node.start();
    return node;
  }

  /** A directory for the files of this test. */
  public Path directory() {
    return Unchecked.get(() -> Files.createDirectories(logs.toAbsolutePath()));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    String test = context.getRequiredTestMethod().getName();
    String call = context.getDisplayName().replaceAll("[^A-Za-z0-9]+", "-");
    logs =
        Path.of("target", "nodes", Access.isSecured() ? "tls" : "plain")
            .resolve(context.getRequiredTestClass().getSimpleName())
            .resolve(call.startsWith(test) ? test : test + "-" + call);
    new DiskDirectory(logs.toAbsolutePath()).wipe();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    try {
      CompletableFuture.allOf(
              started.stream()
                  .map(node -> CompletableFuture.runAsync(node::destroy))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
      networks.forEach(EngineNetwork::remove);
      volumes.forEach(EngineVolume::remove);
    } finally {
      if (context.getExecutionException().isPresent()) {
        started.forEach(Nodes::printLogTail);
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

  private static void printLogTail(NodeHandle node) {
    List<String> lines = node.printed().lines().toList();
    System.out.println("---- " + node.name());
    lines
        .subList(Math.max(0, lines.size() - TAIL_LINES), lines.size())
        .forEach(System.out::println);
  }
}
