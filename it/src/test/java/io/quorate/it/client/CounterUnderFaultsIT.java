package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.LockLostException;
import io.quorate.client.Operation;
import io.quorate.client.PrefixCache;
import io.quorate.client.QuorateClient;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Eight clients increment one counter while leaders are killed and paused. Each knows only one node
 * at first.
 */
@Tag("tls")
final class CounterUnderFaultsIT {
  private static final String COUNTER = "shared/counter";
  private static final String LOCKED_COUNTER = "shared/locked-counter";
  private static final int CLIENTS = 8;
  private static final int FAULTS = 4;

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final AtomicLong increments = new AtomicLong();
  private final AtomicLong fenced = new AtomicLong();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final List<QuorateClient> clients = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
    clients.forEach(QuorateClient::close);
  }

  @Test
  @Timeout(300)
  @Tag("soak")
  void totalIsExactAndACacheEndsEqualToTheLeader() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    QuorateClient observer = connect(cluster.leader());
    // Creating a key is the one write whose outcome a retry cannot always settle.
    observer.put(COUNTER, "0");
    observer.put(LOCKED_COUNTER, "0");
    PrefixCache cache = observer.cache("shared/");
    List<Future<?>> workers = new ArrayList<>();
    for (int number = 0; number < CLIENTS; number++) {
      QuorateClient client = connect(cluster.nodes().get(number % 3));
      boolean locking = number % 2 == 1;
      workers.add(threads.submit(() -> work(client, locking)));
    }

    for (int fault = 0; fault < FAULTS; fault++) {
      awaitProgress(workers);
      NodeHandle leader = cluster.awaitSettled().leader();
      if (fault % 2 == 0) {
        leader.kill();
        awaitProgress(workers);
        leader.start();
      } else {
        leader.pause();
        awaitProgress(workers);
        leader.resume();
      }
    }
    awaitProgress(workers);
    stopping.set(true);
    for (Future<?> worker : workers) {
      worker.get();
    }

    assertThat(observer.get(COUNTER).orElseThrow().text())
        .isEqualTo(Long.toString(increments.get() + fenced.get()));
    assertThat(observer.get(LOCKED_COUNTER).orElseThrow().text())
        .isEqualTo(Long.toString(fenced.get()));
    List<KeyValue> atLeader = new ArrayList<>();
    observer.list("shared/").forEach(atLeader::add);
    assertThat(atLeader).hasSizeGreaterThan(2);
    Eventually.asserted(
        () -> assertThat(cache.entries().values()).containsExactlyElementsOf(atLeader));
    assertThat(observer.status().epoch()).isGreaterThan(FAULTS);
  }

  private QuorateClient connect(NodeHandle first) {
    QuorateClient client = Clients.of(first);
    clients.add(client);
    client.get(COUNTER);
    return client;
  }

  private void awaitProgress(List<Future<?>> workers) throws Exception {
    long plainBefore = increments.get();
    long fencedBefore = fenced.get();
    Eventually.asserted(
        Duration.ofMinutes(1),
        () ->
            assertThat(
                    workers.stream().anyMatch(Future::isDone)
                        || (increments.get() > plainBefore + 20 && fenced.get() > fencedBefore + 5))
                .isTrue());
    for (Future<?> worker : workers) {
      if (worker.isDone()) {
        worker.get();
      }
    }
  }

  private boolean work(QuorateClient client, boolean locking) throws InterruptedException {
    while (!stopping.get()) {
      if (locking) {
        incrementUnderLock(client);
      } else {
        client.increment(COUNTER, 1);
        increments.incrementAndGet();
      }
      Thread.sleep(10);
    }
    return true;
  }

  /** Adds to the shared counter, and to one that only the lock protects. */
  private void incrementUnderLock(QuorateClient client) throws InterruptedException {
    try (FencedLock lock = client.lock("lock", Duration.ofSeconds(4))) {
      KeyValue counter = client.get(LOCKED_COUNTER).orElseThrow();
      long lastToken =
          client.get("shared/token").map(entry -> Long.parseLong(entry.text())).orElse(0L);
      String token = Long.toString(lock.token());
      lock.write(
          Operation.add(COUNTER, 1),
          Operation.put(LOCKED_COUNTER, Long.toString(Long.parseLong(counter.text()) + 1)),
          Operation.put("shared/token", token),
          Operation.put("shared/holder-" + lock.token() % 5, token),
          Operation.delete("shared/holder-" + (lock.token() + 1) % 5));
      fenced.incrementAndGet();
      assertThat(lock.token()).isGreaterThan(lastToken);
    } catch (LockLostException lost) {
      // A refused write is not counted. One that was applied before the loss has been counted.
    }
  }
}
