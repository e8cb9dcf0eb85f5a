package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.ClusterView;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.CreateLoad;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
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

  private final List<LossyProxy> proxies = new ArrayList<>();

  /** Runs in place of delivering the next confirmation, so that its write is certainly in doubt. */
  private final AtomicReference<@Nullable Runnable> nextFault = new AtomicReference<>();

  @AfterEach
  void closeProxies() throws IOException {
    for (LossyProxy proxy : proxies) {
      proxy.close();
    }
  }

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
    Cluster cluster = startBehindProxies();
    try (var load =
        new CreateLoad(
            proxies.stream().map(LossyProxy::url).toList(), WINDOW, /* withLists= */ true)) {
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
    Replicas.assertConvergedUnderAnyLeader(cluster);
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

  private boolean injectFault() {
    Runnable fault = nextFault.getAndSet(null);
    if (fault != null) {
      fault.run();
    }
    return fault != null;
  }

  /** Each node's ID and URL name its proxy, so the client cannot learn a way around them. */
  private Cluster startBehindProxies() throws IOException {
    List<NodeHandle> followers =
        List.of(
            start("follower-1", PLAN.variablesOfFollower()),
            start("follower-2", PLAN.variablesOfFollower()));
    List<String> urls = proxies.stream().map(LossyProxy::url).toList();
    Cluster cluster = new ClusterView(start("leader", PLAN.variablesOfLeader(urls)), followers);
    cluster.awaitReady();
    return cluster;
  }

  private NodeHandle start(String name, Map<String, String> variables) throws IOException {
    ProcessNode node = nodes.unstarted(name, PLAN);
    var proxy = new LossyProxy(node.url(), this::injectFault);
    proxies.add(proxy);
    node.setVariables(variables);
    node.setVariables(
        Map.of("NODE_ID", URI.create(proxy.url()).getAuthority(), "NODE_URL", proxy.url()));
    node.start();
    return node;
  }
}
