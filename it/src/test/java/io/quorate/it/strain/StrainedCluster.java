package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.LoadThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Three monitored containers with default settings, and the data that all rounds share. */
final class StrainedCluster implements AutoCloseable {

  /** The limit of each step. It is reached only if something is stuck, even on a busy machine. */
  static final Duration LIMIT = Duration.ofMinutes(5);

  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);

  private final ContainerCluster containers;
  private final Throttles throttles;
  private final List<NodeMonitor> monitors;
  private final ClusterClient client;
  private final LoadThreads samplers = new LoadThreads();
  private final Ledger ledger = new Ledger();
  private final Values largeValues;
  private final Values mediumValues;
  private final Values smallValues;

  private StrainedCluster(ContainerCluster containers, Throttles throttles) {
    this.containers = containers;
    this.throttles = throttles;
    this.monitors = nodes().stream().map(node -> new NodeMonitor((ContainerNode) node)).toList();
    this.client = ClusterClient.of(containers).withTimeout(CLIENT_TIMEOUT);
    // Together, the large values exceed the default BACKLOG_BYTES, an eighth of the heap.
    this.largeValues = new Values("large/", 32, 1_000_000, client, ledger);
    this.mediumValues = new Values("medium/", 20, 100_000, client, ledger);
    this.smallValues = new Values("small/", 20, 100, client, ledger);
  }

  static StrainedCluster start(Nodes nodes) {
    Throttles throttles = new Throttles(nodes.directory().resolve("throttle"));
    // The empty values undo what other tests set on every container. Comparisons never pause for
    // long.
    Map<String, String> variables =
        Map.of(
            "TEST_DOOR",
            "",
            "EVENT_LOOPS",
            "",
            "LD_PRELOAD",
            Throttles.LIBRARY,
            "COMPARE_INTERVAL_MS",
            "1000");
    // A container gets twice the plan's heap, and the image sizes the real heap.
    int heapMegabytes = (int) (NodeMonitor.MEMORY_BYTES >> 20) / 2;
    ClusterPlan plan = new ClusterPlan(2, Map.of(), variables, List.of(), heapMegabytes, true);
    ContainerCluster containers = nodes.unstarted(plan, 1);
    containers.nodes().forEach(node -> throttles.attach((ContainerNode) node));
    containers.start();

    StrainedCluster cluster = new StrainedCluster(containers, throttles);
    cluster.monitors.forEach(NodeMonitor::assertMemoryLimit);
    cluster.settle();
    cluster.largeValues.create();
    cluster.mediumValues.create();
    cluster.smallValues.create();
    cluster.awaitServing(LIMIT);
    cluster.monitors.forEach(monitor -> cluster.samplers.start(() -> cluster.sample(monitor)));
    return cluster;
  }

  private void sample(NodeMonitor monitor) {
    while (!samplers.isStopping()) {
      monitor.sample();
      LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
    }
  }

  /** Waits until a leader streams to both followers, and returns the nodes in these roles. */
  Cluster settle() {
    return containers.ledBy(Leadership.awaitSettled(nodes(), LIMIT));
  }

  /** Waits until a large write reaches all nodes, each is ready, and the leader serves reads. */
  void awaitServing(Duration limit) {
    Eventually.asserted(
        limit,
        () -> {
          WriteResult write = largeValues.overwrite("w=all");
          assertThat(write.status()).as("%s", write).isEqualTo(200);
          for (NodeHandle node : nodes()) {
            Response readiness = node.client().readiness();
            assertThat(readiness.status()).as("%s: %s", node.name(), readiness).isEqualTo(200);
          }
          Response read =
              new NodeClient(client.url()).read(mediumValues.key(0), "consistency=confirmed");
          assertThat(read.status()).as("status of a confirmed read").isEqualTo(200);
        });
  }

  /** Fails if a comparison reports a difference now, or if any background comparison has. */
  void assertReplicasAgree() {
    Eventually.asserted(LIMIT, () -> Replicas.assertConverged(settle()));
    for (NodeHandle node : nodes()) {
      assertThat(node.printed().lines().filter(line -> line.contains(" differs from the ")))
          .as("alarms of %s", node.name())
          .isEmpty();
    }
  }

  /** What the monitors have found so far; empty if nothing. */
  String violations() {
    return monitors.stream()
        .flatMap(monitor -> monitor.violations().stream())
        .collect(Collectors.joining("; "));
  }

  /** Fails if a node has exited by now, or if a sample has shown a violation. */
  void assertNoViolation() {
    monitors.forEach(NodeMonitor::checkRunning);
    assertThat(violations()).isEmpty();
  }

  void printPeaks() {
    monitors.forEach(monitor -> System.out.println("  " + monitor.peaks()));
  }

  List<NodeHandle> nodes() {
    return containers.nodes();
  }

  List<NodeMonitor> monitors() {
    return monitors;
  }

  NodeMonitor monitorOf(NodeHandle node) {
    return monitors.get(nodes().indexOf(node));
  }

  Throttles throttles() {
    return throttles;
  }

  ClusterClient client() {
    return client;
  }

  Ledger ledger() {
    return ledger;
  }

  /** Values of 1 MB. */
  Values largeValues() {
    return largeValues;
  }

  /** Values of 100 kB. */
  Values mediumValues() {
    return mediumValues;
  }

  /** Values of 100 bytes. */
  Values smallValues() {
    return smallValues;
  }

  /** Stops the monitors, and fails if one of them has failed. */
  @Override
  public void close() {
    try (samplers) {
      samplers.requestStop();
      samplers.await(LIMIT);
    }
  }
}
