package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.container.ContainerCluster;
import io.quorate.it.support.container.ContainerNode;
import io.quorate.it.support.container.EngineNetwork;
import io.quorate.it.support.container.OnContainers;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Nodes are killed, paused and cut off at random under load, and no operator promotes a node.
 * {@code -Dquorate.rounds} sets the number of faults, {@code -Dquorate.seed} repeats the random
 * choices.
 */
@OnContainers
@Tag("tls")
@Tag("tls-only")
final class ContainerFailoverIT {

  private static final int ROUNDS = Integer.getInteger("quorate.rounds", 4);
  private static final int WRITES_BEFORE = 50;

  /**
   * More than the clients can have in flight, so at least one of these writes was sent after the
   * fault.
   */
  private static final int WRITES_AFTER = 5;

  private static final int CLIENTS = 4;

  /** Faults last a random time up to this, so some outlast an election and some do not. */
  private static final long LONGEST_FAULT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private enum Fault {
    KILL,
    PAUSE,
    CUT;

    void inject(ContainerNode node, EngineNetwork peerNetwork) {
      switch (this) {
        case KILL -> node.kill();
        case PAUSE -> node.pause();
        case CUT -> node.disconnect(peerNetwork);
      }
    }

    void heal(ContainerNode node, EngineNetwork peerNetwork) {
      switch (this) {
        case KILL -> node.start();
        case PAUSE -> node.resume();
        case CUT -> node.connect(peerNetwork);
      }
    }
  }

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void clusterLosesNoConfirmedWriteAndNeedsNoOperator() {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    System.out.println("seed of the faults: " + seed + " (-Dquorate.seed), rounds: " + ROUNDS);
    SplittableRandom random = new SplittableRandom(seed);
    // With a short read lease, more of the faults end in an election.
    ClusterPlan plan =
        ClusterPlan.withDisks(2)
            .withElections()
            .everywhere("LEASE_MS", "500")
            .everywhere("LINK_TIMEOUT_MS", "1000");
    ContainerCluster cluster = nodes.unstarted(plan, 1);
    cluster.start();
    WriteLoad.Shape shape =
        new WriteLoad.Shape("key-", 100, CLIENTS, Long.MAX_VALUE, List.of(1, 1, 2), 10, seed);
    History history = new History();
    List<Long> recoveries = new ArrayList<>();
    Cluster current = cluster.awaitSettled();
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      for (int round = 1; round <= ROUNDS; round++) {
        load.awaitConfirmed(WRITES_BEFORE);
        // The first rounds replace the leader by each fault, so that a short run covers them all.
        boolean scripted = round <= Fault.values().length;
        Fault fault = Fault.values()[scripted ? round - 1 : random.nextInt(Fault.values().length)];
        boolean leads = scripted || random.nextInt(3) > 0;
        ContainerNode victim =
            (ContainerNode) (leads ? current.leader() : current.follower(1 + random.nextInt(2)));
        EngineNetwork peerNetwork = cluster.peerNetworks().get(0);
        long startNanos = System.nanoTime();
        fault.inject(victim, peerNetwork);
        if (fault == Fault.KILL) {
          load.awaitConfirmed(WRITES_AFTER);
          if (leads) {
            recoveries.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
          }
        } else if (scripted) {
          List<NodeHandle> others = current.followers();
          Eventually.asserted(() -> assertThat(others).anyMatch(Leadership::isReadyLeader));
        } else {
          LockSupport.parkNanos(random.nextLong(LONGEST_FAULT_NANOS));
        }
        fault.heal(victim, peerNetwork);
        current = current.awaitSettled();
        System.out.printf(
            Locale.ROOT,
            "round %d: %s of %s, epoch %d by %s%n",
            round,
            fault,
            victim.name(),
            Leadership.epochOf(current.leader()),
            current.leader().name());
      }
      load.stop();
      readers.stop();
    }
    Collections.sort(recoveries);
    System.out.println("ms until the next writes after each kill of a leader: " + recoveries);
    Replicas.assertConvergedUnderAnyLeader(cluster);
    HistoryAssertions.assertConsistent(cluster, history);
  }
}
