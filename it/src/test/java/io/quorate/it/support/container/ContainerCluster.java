package io.quorate.it.support.container;

import io.quorate.command.LoopbackPort;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A cluster of containers. The followers are spread over one or more peer networks, and the leader
 * is on all of them. Disconnecting the leader from one network partitions it from the followers on
 * that network.
 */
public final class ContainerCluster implements Cluster {

  private static final int FIRST_PORT = 8080;

  /** Memory of a node per megabyte of heap: the image gives the heap about half of it. */
  private static final long MEMORY_PER_HEAP = 2L << 20;

  private final ContainerNode leader;
  private final List<ContainerNode> followers;

  private final List<EngineNetwork> peerNetworks;

  private ContainerCluster(
      ContainerNode leader, List<ContainerNode> followers, List<EngineNetwork> peerNetworks) {
    this.leader = leader;
    this.followers = List.copyOf(followers);
    this.peerNetworks = List.copyOf(peerNetworks);
  }

  /**
   * Creates the cluster without starting any node.
   *
   * @param clientNetwork the network of the published ports
   * @param peerNetworks the networks for traffic between nodes
   * @param logs directory for the log of each node
   * @param volumes creates a volume for each node that has a disk
   * @param onCreated called with each node
   */
  public static ContainerCluster create(
      ClusterPlan plan,
      EngineNetwork clientNetwork,
      List<EngineNetwork> peerNetworks,
      Path logs,
      Supplier<EngineVolume> volumes,
      Consumer<NodeHandle> onCreated) {
    List<ContainerNode> followers = new ArrayList<>();
    for (int number = 1; number <= plan.followers(); number++) {
      List<EngineNetwork> ownNetworks =
          List.of(peerNetworks.get((number - 1) * peerNetworks.size() / plan.followers()));
      followers.add(follower(number, plan, clientNetwork, ownNetworks, logs, volumes));
    }
    List<String> urls = followers.stream().map(ContainerNode::url).toList();
    ContainerEndpoint endpoint =
        new ContainerEndpoint(
            "leader", FIRST_PORT, LoopbackPort.next(), clientNetwork, peerNetworks);
    ContainerNode leader =
        new ContainerNode(
            endpoint,
            plan.variablesOfLeader(urls),
            plan.heapMegabytes() * MEMORY_PER_HEAP,
            logs.resolve("leader.log"),
            plan.disks() ? volumes.get() : null);
    onCreated.accept(leader);
    followers.forEach(onCreated);
    return new ContainerCluster(leader, followers, peerNetworks);
  }

  /** Creates one follower without starting it. */
  private static ContainerNode follower(
      int number,
      ClusterPlan plan,
      EngineNetwork clientNetwork,
      List<EngineNetwork> peerNetworks,
      Path logs,
      Supplier<EngineVolume> volumes) {
    String name = "follower-" + number;
    return new ContainerNode(
        new ContainerEndpoint(
            name, FIRST_PORT + number, LoopbackPort.next(), clientNetwork, peerNetworks),
        plan.variablesOfFollower(),
        plan.heapMegabytes() * MEMORY_PER_HEAP,
        logs.resolve(name + ".log"),
        plan.disks() ? volumes.get() : null);
  }

  /** Starts all nodes at once; waits until all listen. */
  public void start() {
    nodes().parallelStream().forEach(NodeHandle::start);
  }

  /** The networks for traffic between nodes. */
  public List<EngineNetwork> peerNetworks() {
    return peerNetworks;
  }

  @Override
  public ContainerNode leader() {
    return leader;
  }

  @Override
  public List<NodeHandle> followers() {
    return List.copyOf(followers);
  }

  @Override
  public ContainerNode follower(int number) {
    return followers.get(number - 1);
  }
}
