package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.CreateLoad;
import io.quorate.node.Relay;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Pipelined writes of the Java client, across leader kills, pauses and dropped connections. */
final class ExactlyOnceIT {

  private static final int WINDOW = 512;
  private static final int FAULTS_PER_ROUND = 3;

  private static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2)
          .withElections()
          .withHeap(512)
          .everywhere("MAX_IDEMPOTENCY_KEYS", "0");

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** Runs in place of delivering the next confirmation, so that its write is certainly in doubt. */
  private final AtomicReference<@Nullable Runnable> nextFault = new AtomicReference<>();

  @Test
  void everyWriteIsAppliedOnceAndHasAKnownOutcome() throws IOException {
    run(1, 3_000);
  }

  @Test
  @Tag("soak")
  void millionWritesAreAppliedOnceAndHaveAKnownOutcome() throws IOException {
    run(5, 1_000_000 / (5 * FAULTS_PER_ROUND) + 1);
  }

  private void run(int rounds, int writesPerFault) throws IOException {
    try (var cluster = new ProxiedCluster(nodes, PLAN, this::injectFault)) {
      cluster.awaitReady();
      write(cluster, rounds, writesPerFault);
      Replicas.assertConvergedUnderAnyLeader(cluster);
    }
  }

  private void write(ProxiedCluster cluster, int rounds, int writesPerFault) {
    try (var load = new CreateLoad(cluster.urls(), WINDOW)) {
      for (int round = 0; round < rounds; round++) {
        writeAcross(load, writesPerFault, () -> {});

        NodeHandle paused = cluster.awaitSettled().leader();
        writeAcross(load, writesPerFault, paused::pause);
        paused.resume();

        NodeHandle killed = cluster.awaitSettled().leader();
        writeAcross(load, writesPerFault, killed::kill);
        killed.start();
      }
      load.assertEachAppliedOnce();
    }
  }

  private void writeAcross(CreateLoad load, int writes, Runnable fault) {
    load.add(writes / 2);
    load.awaitRemaining(WINDOW);
    var injected = new FutureTask<>(fault, true);
    nextFault.set(injected);
    load.add(writes - writes / 2);
    load.awaitRemaining(0);
    assertThat(injected).succeedsWithin(Eventually.LIMIT);
  }

  private Relay.Action injectFault(String message) {
    Runnable fault = message.contains("\"versions\"") ? nextFault.getAndSet(null) : null;
    if (fault == null) {
      return Relay.Action.FORWARD;
    }
    fault.run();
    return Relay.Action.DROP;
  }
}
