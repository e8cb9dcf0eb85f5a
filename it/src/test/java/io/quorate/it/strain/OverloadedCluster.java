package io.quorate.it.strain;

import io.quorate.bench.fixtures.SharedUplink;
import io.quorate.client.http.NodeUrl;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Three healthy processes with disks and default settings, which are short of one resource. */
final class OverloadedCluster implements AutoCloseable {

  /** What limits the rate of writes. */
  enum Resource {
    CPU,
    UPLINK,
    DISKS
  }

  private static final int NODES = 3;
  static final int HEAP_MEGABYTES = 512;
  private static final int UPLINK_BYTES_PER_SECOND = 5_000_000;
  private static final int DISK_BYTES_PER_SECOND = 4_000_000;

  private final Resource resource;
  private final Throttles throttles;
  private final SharedUplink uplink = new SharedUplink();

  /** Where clients and other nodes reach each node. */
  private final Map<NodeHandle, String> urls = new LinkedHashMap<>();

  private final List<BooleanSupplier> diskLimitsReached = new ArrayList<>();

  OverloadedCluster(Nodes nodes, Resource resource) {
    this.resource = resource;
    this.throttles = new Throttles(nodes.directory().resolve("throttle"));
  }

  /** Starts the nodes, and returns them once they have settled on a leader. */
  Cluster start(Nodes nodes) {
    // The empty values undo what other tests set on every process.
    ClusterPlan defaults =
        ClusterPlan.of(NODES - 1)
            .withHeap(HEAP_MEGABYTES)
            .everywhere("TEST_DOOR", "")
            .everywhere("EVENT_LOOPS", "");
    ClusterPlan plan = resource == Resource.DISKS ? throttles.attach(defaults) : defaults;
    List<ProcessNode> processes = new ArrayList<>();
    for (int number = 0; number < NODES; number++) {
      ProcessNode node = nodes.unstarted("node-" + number, plan);
      processes.add(node);
      urls.put(
          node,
          resource == Resource.UPLINK ? uplink.relayTo(boundUrl(node)).toString() : node.url());
    }
    for (ProcessNode node : processes) {
      node.setVariables(Map.of("CLUSTER_URLS", String.join(",", urls()), "NODE_URL", urlOf(node)));
      node.spawn();
    }
    processes.forEach(ProcessNode::awaitListening);
    return new ClusterView(processes.get(0), List.copyOf(processes.subList(1, NODES)))
        .awaitSettled();
  }

  List<String> urls() {
    return List.copyOf(urls.values());
  }

  String urlOf(NodeHandle node) {
    return Objects.requireNonNull(urls.get(node));
  }

  /** The machine itself limits the CPU time. */
  void limit(Cluster cluster) {
    if (resource == Resource.UPLINK) {
      uplink.limit(Set.of(boundUrl(cluster.leader())), UPLINK_BYTES_PER_SECOND);
    } else if (resource == Resource.DISKS) {
      for (NodeHandle node : cluster.nodes()) {
        diskLimitsReached.add(throttles.limitDiskBandwidth(node, DISK_BYTES_PER_SECOND));
      }
    }
  }

  /** False if the nodes write to their disks in a way that the preloaded library does not see. */
  boolean hasLimitTakenEffect() {
    return diskLimitsReached.stream().allMatch(BooleanSupplier::getAsBoolean);
  }

  void liftLimit() {
    uplink.lift();
    throttles.liftAll();
  }

  private static NodeUrl boundUrl(NodeHandle node) {
    return Objects.requireNonNull(NodeUrl.parse(node.url()));
  }

  @Override
  public void close() {
    uplink.close();
  }
}
