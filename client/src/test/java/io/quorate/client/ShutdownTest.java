package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Locks, leases and elections while an application shuts down. */
@Timeout(60)
final class ShutdownTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final FakeNode node = new FakeNode().then(200, FakeNode.WRITTEN);
  private final QuorateClient client = QuorateClient.connect(node.url());
  private final CompletableFuture<Boolean> resume = new CompletableFuture<>();

  @AfterEach
  void close() {
    resume.complete(false);
    client.close();
    node.close();
  }

  private List<FakeNode.Received> deletes() {
    return node.requests().stream().filter(each -> !each.header("If-Match").isEmpty()).toList();
  }

  @Test
  void leaseIsDeletedIfItsEndClosesTheClient() {
    Lease lease = client.lease("name", HOUR);
    lease.ended().thenRun(client::close);
    lease.close();
    assertThat(deletes()).hasSize(1);
  }

  @Test
  void lockIsDeletedIfItsEndClosesTheClient() throws InterruptedException {
    FencedLock lock = client.lock("name", HOUR);
    lock.ended().thenRun(client::close);
    lock.close();
    assertThat(deletes()).hasSize(1);
  }

  @Test
  void closeGivesUpOnEachQuorumOnce() {
    List<Lease> leases =
        List.of(
            client.lease("a", HOUR), client.lease("b", HOUR), client.lease("c", HOUR, Quorum.ALL));
    node.when(request -> true, 403, "{'detail':'no','outcome':'not_applied'}");
    client.close();
    assertThat(deletes()).hasSize(2);
    assertThat(leases).noneMatch(Lease::isAlive);
  }

  @Test
  @Tag("slow")
  void closeKeepsTheApplicationsInterruptOfAWaiter() throws Exception {
    CompletableFuture<Boolean> queued = new CompletableFuture<>();
    node.when(request -> queued.complete(true) && resume.join(), FakeNode.HANG_UP, "");
    ExecutorService workers = Executors.newSingleThreadExecutor();
    Future<?> waiter = workers.submit(() -> client.lock("name", HOUR));
    queued.get();
    workers.shutdownNow();
    client.close();
    assertThatThrownBy(waiter::get).hasCauseInstanceOf(InterruptedException.class);
  }

  @Test
  @Tag("slow")
  void closedElectionStopsLeadingIfItsTaskIgnoresTheInterrupt() throws Exception {
    try (QuorateClient brief =
        QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(2)).build()) {
      CompletableFuture<FencedLock> term = new CompletableFuture<>();
      LeaderElection election =
          brief.campaign(
              "name",
              "",
              HOUR,
              lock -> {
                term.complete(lock);
                resume.join();
              });
      FencedLock lock = term.get();
      election.close();
      assertThat(lock.isHeld()).isFalse();
      assertThat(deletes()).as("the task still runs").isEmpty();
      resume.complete(false);
      election.done().get();
      assertThat(deletes()).isNotEmpty();
    }
  }
}
