package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.client.FencedLock;
import io.quorate.client.LeaderElection;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The Java client's locks and elections. */
@Timeout(120)
@Tag("slow")
final class LocksTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension(1);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final QuorateClient client = QuorateClient.connect(QUORATE.cluster().urls());

  @AfterEach
  void stop() {
    client.close();
    threads.shutdownNow();
    QUORATE.client().delete("job");
  }

  private static String metrics(QuorateCluster cluster) throws IOException {
    try (InputStream in = URI.create(cluster.leader().url() + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void awaitQueued(int count) {
    awaitQueued(QUORATE.cluster(), count);
  }

  private static void awaitQueued(QuorateCluster cluster, int count) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> metrics(cluster).contains("\nquorate_queued_writes " + count + ".0\n"));
  }

  @Test
  void waitersKeepTheirOrderBeyondTheirTimeToLiveAndAFailover() throws Exception {
    try (QuorateCluster cluster = QuorateCluster.start(3)) {
      QuorateClient shared = cluster.client();
      FencedLock first = shared.lock("job", HOUR);
      List<Integer> served = new CopyOnWriteArrayList<>();
      for (int i = 1; i <= 5; i++) {
        int number = i;
        threads.submit(
            () -> {
              try (FencedLock lock = shared.lock("job", Duration.ofSeconds(2))) {
                return lock.isHeld() && served.add(number);
              }
            });
        awaitQueued(cluster, number);
      }
      // This outlasts a poll, so every waiter has its ticket.
      assertThat(shared.tryLock("job", HOUR, Duration.ofMillis(2_100), Quorum.DEFAULT)).isEmpty();
      cluster.killLeader();
      awaitQueued(cluster, 5);
      first.close();
      await().untilAsserted(() -> assertThat(served).containsExactly(1, 2, 3, 4, 5));
    }
  }

  @Test
  void waiterThatIsInterruptedOrClosedLeavesNoLock() throws Exception {
    FencedLock held = client.lock("job", HOUR);
    QuorateClient other = QuorateClient.connect(QUORATE.cluster().urls());
    Future<?> closed = threads.submit(() -> other.lock("job", HOUR));
    awaitQueued(1);
    other.close();
    assertThatThrownBy(closed::get).hasCauseInstanceOf(UnavailableException.class);
    awaitQueued(0);

    for (int round = 0; round < 10; round++) {
      Future<?> waiter =
          threads.submit(
              () -> {
                client.lock("job", HOUR).close();
                return true;
              });
      awaitQueued(1);
      threads.submit(() -> waiter.cancel(true)); // races with the grant
      held.close();
      held = client.lock("job", HOUR);
    }
  }

  @Test
  void followerSeesEachHolderButNoRenewal() throws Exception {
    client.put("job-2", "another key");
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    client.watchHolder("job", holder -> seen.add(holder.orElse("free")));
    try (FencedLock lock = client.lock("job", "two\nlines", HOUR)) {
      assertThat(client.holder("job")).contains("two\nlines");
      lock.write();
    }
    client.lock("job", HOUR).close();
    client.put("job", "curl");
    for (String expected : List.of("free", "two\nlines", "free", "", "free", "curl")) {
      assertThat(seen.take()).isEqualTo(expected);
    }
  }

  @Test
  void leaderThatLosesItsLockIsInterruptedAndCampaignsAgain() throws Exception {
    BlockingQueue<FencedLock> terms = new LinkedBlockingQueue<>();
    LeaderElection.Task task =
        lock -> {
          terms.add(lock);
          new CountDownLatch(1).await();
        };
    LeaderElection one = client.campaign("leader", "one", HOUR, task);
    FencedLock firstTerm = terms.take();
    LeaderElection two = client.campaign("leader", "two", HOUR, task);
    awaitQueued(1);
    assertThat(List.of(one.isLeader(), two.isLeader())).containsExactly(true, false);

    client.delete("leader");
    assertThat(terms.take().token()).isGreaterThan(firstTerm.token());
    assertThatThrownBy(firstTerm::write).hasMessageContaining("no longer held");
    awaitQueued(1);
    assertThat(List.of(one.isLeader(), two.isLeader())).containsExactly(false, true);

    two.close();
    terms.take();
    assertThat(client.holder("leader")).contains("one");
    client.close();
    assertThat(one.done()).isCompleted();
    assertThat(QUORATE.client().holder("leader")).isEmpty();
  }

  @Test
  void electionFailsIfItsLockIsRefused() {
    LeaderElection election = client.campaign("x".repeat(600), "", HOUR, lock -> {});
    assertThatThrownBy(election.done()::join).hasCauseInstanceOf(RejectedException.class);
  }

  @Test
  @Tag("soak")
  void thousandLocksAreRenewedByAFewThreads() throws Exception {
    int before = Thread.activeCount();
    List<FencedLock> locks = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      locks.add(client.lock("many/" + i, Duration.ofSeconds(6)));
    }
    long lastToken = locks.get(999).token();
    await()
        .until(
            () ->
                client.page("many/", "", 1_000, false).entries().stream()
                    .allMatch(entry -> entry.revision().version() > lastToken));
    assertThat(locks).allMatch(FencedLock::isHeld);
    assertThat(Thread.activeCount() - before).isLessThan(100);
  }
}
