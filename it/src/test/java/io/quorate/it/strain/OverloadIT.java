package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.it.Nodes;
import io.quorate.it.strain.OverloadedCluster.Resource;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.replication.api.HealthProblem;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Offers three healthy nodes 1, 2 and 10 times the writes that they can serve. Load alone must not
 * change the leader, lose a write or a lock, refuse a write that can wait, or make the leader
 * advise to repair or remove a follower. The rates are only printed: {@code quorate bench
 * --overload} measures them.
 */
@Isolated("takes all the CPU time that it can get")
final class OverloadIT {
  private static final List<Integer> FACTORS = List.of(1, 2, 10);
  private static final int CAPACITY_CLIENTS = 32;
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int MAX_CLIENTS = 1_600;
  private static final int READERS = 8;

  /**
   * The clients together have as many writes as the cluster serves in this time. That is well above
   * the default timeout of a renewal, and well below the timeout of these writes.
   */
  private static final Duration MAX_BACKLOG = Duration.ofSeconds(15);

  private static final String REPAIR_OR_REMOVE = HealthProblem.Kind.FOLLOWER_UNAVAILABLE.remedy();

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final Ledger ledger = new Ledger();
  private final LockChecker lock = new LockChecker(() -> true);
  private final Set<String> blamed = new TreeSet<>();

  @ParameterizedTest
  @EnumSource(names = {"CPU", "UPLINK"})
  void busyClusterOnlySlowsDown(Resource resource) {
    overload(resource, 100_000, Duration.ofSeconds(3), Duration.ofSeconds(10));
  }

  @Test
  @Tag("soak")
  void clusterWithBusyDisksOnlySlowsDown() {
    busyClusterOnlySlowsDown(Resource.DISKS);
  }

  /** Lasts longer than the lock's time to live at each rate. */
  @Tag("soak")
  @Timeout(600)
  @ParameterizedTest(name = "{0}, values of {1} bytes")
  @CsvSource({
    "CPU, 100",
    "CPU, 100000",
    "CPU, 1000000",
    "UPLINK, 1000",
    "UPLINK, 100000",
    "UPLINK, 1000000",
    "DISKS, 1000",
    "DISKS, 100000",
    "DISKS, 1000000"
  })
  void clusterThatStaysBusyOnlySlowsDown(Resource resource, int valueBytes) {
    overload(resource, valueBytes, Duration.ofSeconds(30), Duration.ofSeconds(60));
  }

  private void overload(Resource resource, int valueBytes, Duration step, Duration lastStep) {
    try (OverloadedCluster machines = new OverloadedCluster(nodes, resource)) {
      Cluster cluster = machines.start(nodes);
      NodeHandle leader = cluster.leader();
      try (LockHolder holder = new LockHolder(machines.urls(), lock);
          OverloadClients clients =
              new OverloadClients(machines.urlOf(leader), valueBytes, ledger)) {
        long epoch = Leadership.epochOf(leader);
        holder.start();
        // Before the readers' large value, from which the leader would learn an unlimited pace.
        machines.limit(cluster);
        if (resource == Resource.UPLINK) {
          clients.startReaders(READERS);
        }
        clients.startEvents();
        int writerCount = offerMultiplesOfCapacity(leader, clients.writers(), step, lastStep);
        clients.stop();
        machines.liftLimit();
        clients.awaitResponses();
        holder.stop();
        System.out.println(lock.summary() + "; failed writes: " + clients.writers().failures());

        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(machines.hasLimitTakenEffect()).as("the limit took effect").isTrue();
        softly.assertThat(clients.unexpectedFailures(writerCount)).as("failed requests").isEmpty();
        softly.assertThat(clients.eventsWritten()).as("writes with w=0").isPositive();
        softly.assertThat(blamed).as("healthy followers that the leader blamed").isEmpty();
        softly.assertThat(leader.printed().lines()).noneMatch(this::blamesFollower);
        softly.check(lock::assertEveryRenewalConfirmed);
        softly.check(() -> assertServesWithAllWrites(cluster));
        softly.assertThat(Leadership.epochOf(leader)).as("epoch after the load").isEqualTo(epoch);
        softly.assertAll();
      }
    }
  }

  /** Returns the most writers that were active at once. */
  private int offerMultiplesOfCapacity(
      NodeHandle leader, RetryingClients writers, Duration step, Duration lastStep) {
    writers.keepBusy(CAPACITY_CLIENTS);
    Eventually.asserted(() -> assertThat(writers.succeeded()).isPositive());
    double capacity = Math.max(1, observe(leader, writers, step));
    int mostClients = CAPACITY_CLIENTS;
    for (int factor : FACTORS) {
      int clients = (int) Math.min(MAX_CLIENTS, capacity * MAX_BACKLOG.toSeconds());
      mostClients = Math.max(mostClients, clients);
      writers.offer(factor * capacity, clients);
      boolean last = factor == FACTORS.get(FACTORS.size() - 1);
      double served = observe(leader, writers, last ? lastStep : step);
      System.out.printf(
          Locale.ROOT, "offered %d x %.0f writes/s, served %.0f%n", factor, capacity, served);
      // New nodes become faster while they compile their code.
      capacity = Math.max(capacity, served);
    }
    return mostClients;
  }

  /** Polls the leader's problems for this time, and returns the confirmed writes per second. */
  private double observe(NodeHandle leader, RetryingClients writers, Duration time) {
    long startNanos = System.nanoTime();
    long before = writers.succeeded();
    while (System.nanoTime() - startNanos < time.toNanos()) {
      for (JsonNode problem : leader.client().status().path("health")) {
        if (blamesFollower(problem.path("remedy").asText())) {
          blamed.add(problem.path("detail").asText().replaceAll("[0-9]+", "N"));
        }
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return (writers.succeeded() - before) * 1e9 / (System.nanoTime() - startNanos);
  }

  private boolean blamesFollower(String text) {
    return text.contains(REPAIR_OR_REMOVE);
  }

  private void assertServesWithAllWrites(Cluster cluster) {
    NodeHandle leader = cluster.awaitSettled().leader();
    assertThat(leader.client().put("after", "load", "w=all&timeout=60s").status()).isEqualTo(200);
    cluster.awaitReady();
    Replicas.assertConvergedUnderAnyLeader(cluster);
    ledger.assertHeldBy(cluster.nodes());
  }
}
