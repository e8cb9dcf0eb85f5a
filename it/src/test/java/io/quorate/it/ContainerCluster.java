package io.quorate.it;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A cluster of containers. Its followers are spread over one or more inside networks, and the
 * leader is on all of them. Cut off from one, it reaches only the followers on the others.
 */
final class ContainerCluster implements Cluster {

  private static final int FIRST_PORT = 8080;

  /** Memory of a node per megabyte of heap: the image gives the heap about half of it. */
  private static final long MEMORY_PER_HEAP = 2L << 20;

  private final ContainerNode leader;
  private final List<ContainerNode> followers;

  private final List<EngineNetwork> insides;

  private ContainerCluster(
      ContainerNode leader, List<ContainerNode> followers, List<EngineNetwork> insides) {
    this.leader = leader;
    this.followers = List.copyOf(followers);
    this.insides = List.copyOf(insides);
  }

  /**
   * Creates the cluster without starting any node.
   *
   * @param outside carries the published ports
   * @param insides carry the traffic between nodes
   * @param logs directory for the log of each node
   * @param volumes makes a volume for each node that has a disk
   * @param made called with each node
   */
  static ContainerCluster make(
      ClusterPlan plan,
      EngineNetwork outside,
      List<EngineNetwork> insides,
      Path logs,
      Supplier<EngineVolume> volumes,
      Consumer<NodeHandle> made) {
    List<ContainerNode> followers = new ArrayList<>();
    for (int number = 1; number <= plan.followers(); number++) {
      List<EngineNetwork> itsInside =
          List.of(insides.get((number - 1) * insides.size() / plan.followers()));
      followers.add(follower(number, plan, outside, itsInside, logs, volumes));
    }
    List<String> urls = followers.stream().map(ContainerNode::url).toList();
    ContainerPlace place =
        new ContainerPlace("leader", FIRST_PORT, FreePorts.next(), outside, insides);
    ContainerNode leader =
        new ContainerNode(
            place,
            plan.variablesOfLeader(urls),
            plan.heapMegabytes() * MEMORY_PER_HEAP,
            logs.resolve("leader.log"),
            plan.disks() ? volumes.get() : null);
    made.accept(leader);
    followers.forEach(made);
    return new ContainerCluster(leader, followers, insides);
  }

  /** Creates one follower without starting it. */
  private static ContainerNode follower(
      int number,
      ClusterPlan plan,
      EngineNetwork outside,
      List<EngineNetwork> insides,
      Path logs,
      Supplier<EngineVolume> volumes) {
    String name = "follower-" + number;
    return new ContainerNode(
        new ContainerPlace(name, FIRST_PORT + number, FreePorts.next(), outside, insides),
        plan.variablesOfFollower(),
        plan.heapMegabytes() * MEMORY_PER_HEAP,
        logs.resolve(name + ".log"),
        plan.disks() ? volumes.get() : null);
  }

  /** Starts all nodes at once; waits until all listen. */
  void start() {
    nodes().parallelStream().forEach(NodeHandle::start);
  }

  /** The networks that carry the traffic between nodes. */
  List<EngineNetwork> insides() {
    return insides;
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
