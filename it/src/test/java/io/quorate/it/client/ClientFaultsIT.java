package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.TypeScript;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import io.quorate.node.Relay.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The rules of docs/build/client-rules.md, for every client at once. Each holds a lock and
 * increments a counter across the faults. Meanwhile all write and read the same keys, and proxies
 * replace some of those requests with a page, and lose some of the responses.
 */
final class ClientFaultsIT {
  private static final List<String> CLIENTS =
      TypeScript.isBuilt()
          ? List.of("java", "python", "asyncio", "typescript", "fetch")
          : List.of("java", "python", "asyncio");
  private static final String LOCK_SECONDS = "20";
  private static final int DISTURBED_ONE_IN = 11;

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final History history = new History();
  private final Map<String, ClientDriver> clients = new HashMap<>();
  private final AtomicInteger loadMessages = new AtomicInteger();

  /** The counters whose next increment gets a page, and those whose next sum is lost. */
  private final Set<String> paged = ConcurrentHashMap.newKeySet();

  private final Set<String> lost = ConcurrentHashMap.newKeySet();

  /** Holds the sums back while a fault is injected, so that their writes are certainly in doubt. */
  private final Phaser inDoubt = new Phaser(CLIENTS.size() + 1);

  private volatile boolean loading = true;
  private int increments;

  @AfterEach
  void stop() {
    inDoubt.forceTermination();
    threads.shutdownNow();
    clients.values().forEach(ClientDriver::close);
  }

  @Test
  void clientsKeepTheirPromisesUnderEachFault() throws Exception {
    run(1);
  }

  @Test
  @Tag("soak")
  @Timeout(1_800)
  void clientsKeepTheirPromisesUnderManyFaults() throws Exception {
    run(20);
  }

  private void run(int rounds) throws Exception {
    ClusterPlan plan = ClusterPlan.withDisks(2).withElections();
    try (var cluster = new ProxiedCluster(nodes, plan, this::disturb)) {
      cluster.awaitSettled();
      String urls = String.join(",", cluster.urls());
      List<Future<?>> loads = new ArrayList<>();
      for (String name : CLIENTS) {
        clients.put(name, ClientDriver.of(name, urls));
        assertThat(call(name, "lock", name + "/lock", LOCK_SECONDS)).containsOnlyDigits();
        loads.add(threads.submit(() -> load(name, urls)));
      }
      for (int round = 0; round < rounds; round++) {
        incrementAcross(() -> {});

        NodeHandle frozen = cluster.awaitSettled().leader();
        incrementAcross(frozen::pause);
        frozen.resume();

        NodeHandle killed = cluster.awaitSettled().leader();
        incrementAcross(killed::kill);
        killed.start();
      }
      assertLocksAreStillHeld(cluster);
      loading = false;
      for (Future<?> load : loads) {
        load.get();
      }
      assertThat(loadMessages).hasValueGreaterThan(2 * DISTURBED_ONE_IN);
      Replicas.assertConvergedUnderAnyLeader(cluster);
      HistoryAssertions.assertConsistent(cluster, history);
    }
  }

  private String call(String name, String command, String key, String value) throws Exception {
    return Objects.requireNonNull(clients.get(name)).call(command, key, value);
  }

  /**
   * Each increment first gets a page. Its retry is applied, and the fault replaces the response.
   */
  private void incrementAcross(Runnable fault) throws Exception {
    List<Future<String>> sums = new ArrayList<>();
    for (String name : CLIENTS) {
      String counter = name + "/counter";
      paged.add(counter);
      lost.add(counter);
      sums.add(threads.submit(() -> call(name, "increment", counter, "")));
    }
    inDoubt.awaitAdvanceInterruptibly(inDoubt.arrive());
    fault.run();
    inDoubt.arriveAndAwaitAdvance();
    increments++;
    for (Future<String> sum : sums) {
      assertThat(sum.get()).isEqualTo(Integer.toString(increments));
    }
    assertThat(paged).as("increments that got no page").isEmpty();
  }

  private Action disturb(String message) {
    if (message.contains("\"add\"") && paged.removeIf(message::contains)) {
      return Action.PAGE;
    }
    if (message.contains("\"sum\"") && lost.removeIf(message::contains)) {
      inDoubt.arriveAndAwaitAdvance();
      inDoubt.arriveAndAwaitAdvance();
      return Action.DROP;
    }
    boolean request = message.contains(" /v1/kv/shared");
    boolean ofLoad = request || message.contains("\"key\":\"shared");
    if (loading && ofLoad && loadMessages.incrementAndGet() % DISTURBED_ONE_IN == 0) {
      return request ? Action.PAGE : Action.DROP;
    }
    return Action.FORWARD;
  }

  private void assertLocksAreStillHeld(Cluster cluster) throws Exception {
    long epoch = Leadership.epochOf(cluster.awaitSettled().leader());
    for (int i = 0; i < CLIENTS.size(); i++) {
      String holder = CLIENTS.get(i);
      String rival = CLIENTS.get((i + 1) % CLIENTS.size());
      String lock = holder + "/lock";
      Eventually.asserted(
          () ->
              assertThat(Revision.parse(call(rival, "get", lock, "").split(" ", 2)[0]).epoch())
                  .as("epoch of the last renewal of %s", lock)
                  .isGreaterThanOrEqualTo(epoch));
      assertThat(call(rival, "lock", lock, LOCK_SECONDS)).isEqualTo(ClientDriver.NOT_APPLIED);
      Revision fenced = Revision.parse(call(holder, "fenced", lock, holder + "/fenced"));
      call(holder, "release", lock, "");
      assertThat(Long.parseLong(call(rival, "lock", lock, LOCK_SECONDS)))
          .isGreaterThan(fenced.version());
    }
  }

  /** Every call must succeed, because no fault lasts as long as the client's timeout. */
  private boolean load(String name, String urls) throws Exception {
    try (ClientDriver client = ClientDriver.of(name, urls)) {
      for (int number = 0; loading; number++) {
        String key = "shared-" + number % 2;
        String value = name + number;
        long invoked = history.now();
        Revision written = Revision.parse(client.call("put", key, value));
        history.write(invoked, name, key, value, Outcome.OK, written);

        invoked = history.now();
        String[] read = client.call("get", key, "").split(" ", 2);
        Revision revision = Revision.parse(read[0]);
        history.add(
            new Operation(
                invoked,
                history.now(),
                name,
                "",
                key,
                Kind.CONFIRMED_READ,
                read[1],
                revision,
                Outcome.OK));
        Thread.sleep(20);
      }
    }
    return true;
  }
}
