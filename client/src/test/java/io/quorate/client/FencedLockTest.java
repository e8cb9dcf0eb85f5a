package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.http.Credentials;
import io.quorate.client.lock.Validity;
import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock whose cluster misbehaves. */
final class FencedLockTest extends AgainstFakeNode {
  private static final String ABSENT = "{'detail':'absent','code':'no_such_key'}";

  private static final String CHANGED = "{'detail':'changed','outcome':'not_applied'}";

  private static final Duration HOUR = Duration.ofHours(1);

  @ParameterizedTest
  @ValueSource(ints = {200, 503})
  @Tag("slow")
  void lockEndsByItselfWhenItCannotBeRenewed(int status) throws InterruptedException {
    node.then(200, FakeNode.WRITTEN).thenProblem(status, "not_applied");
    FencedLock lock = client.lock("name", Duration.ofSeconds(3));
    assertThat(lock.token()).isEqualTo(7);
    lock.ended().join();
    assertThat(lock.isHeld()).isFalse();
  }

  @Test
  void fencedWriteFailsOnceAnotherClientHasTheLock() throws InterruptedException {
    node.then(200, FakeNode.WRITTEN)
        .then(412, "{'detail':'own condition','outcome':'not_applied','item':2}")
        .then(412, "{'detail':'taken','outcome':'not_applied','item':1}")
        .then(200, "{'key':'name','value':'another','epoch':1,'version':8}");
    FencedLock lock = client.lock("name", Duration.ofHours(1));
    assertThatThrownBy(() -> lock.write(Operation.delete("k").ifPresent()))
        .isInstanceOfSatisfying(
            ConditionFailedException.class, failed -> assertThat(failed.index()).isZero());
    assertThat(lock.isHeld()).isTrue();
    assertThatThrownBy(() -> lock.write(Operation.delete("k")))
        .isInstanceOf(LockLostException.class);
    assertThat(lock.ended()).isDone();
    assertThatThrownBy(lock::close).isInstanceOf(LockLostException.class);
    assertThat(node.requests()).as("the other client's lock is not deleted").hasSize(4);
  }

  @Test
  void lossDoesNotHideTheExceptionOfTheWork() {
    IllegalStateException own = new IllegalStateException();
    FencedLock.Task<Boolean, RuntimeException> work =
        lock -> {
          throw own;
        };
    node.when(request -> request.target().contains("wait="), 200, FakeNode.WRITTEN);
    node.when(request -> !request.header("If-Match").isEmpty(), 412, CHANGED);
    node.then(404, ABSENT);
    assertThatThrownBy(() -> client.withLock("name", HOUR, work)).isSameAs(own);
    assertThatThrownBy(
            () -> {
              try (FencedLock lock = client.lock("name", HOUR)) {
                work.run(lock);
              }
            })
        .isSameAs(own);
    assertThat(own.getSuppressed()).singleElement().isInstanceOf(LockLostException.class);
  }

  @Test
  void keyThatAnInterruptedReleaseHasDeletedIsNoLoss() throws InterruptedException {
    node.then(200, FakeNode.WRITTEN).then(412, CHANGED).then(404, ABSENT);
    FencedLock lock = client.lock("name", HOUR);
    Thread holder = Thread.currentThread();
    AtomicBoolean deleted = new AtomicBoolean();
    node.when(
        request -> {
          boolean first = !deleted.getAndSet(true);
          if (first) {
            holder.interrupt();
          }
          return first;
        },
        FakeNode.HANG_UP,
        "");
    lock.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(node.requests()).as("the grant, two deletes and a read").hasSize(4);
  }

  @Test
  void waiterKeepsItsTicketFromPollToPollAndAcrossAFailover() throws InterruptedException {
    node.then(412, "{'detail':'held','outcome':'not_applied','code':'still_queued','ticket':'17'}")
        .thenProblem(503, "not_applied")
        .then(200, FakeNode.WRITTEN);
    client.lock("name", HOUR);
    assertThat(node.requests())
        .extracting(request -> request.target().contains("&ticket=17&"))
        .containsExactly(false, true, true);
    assertThat(node.requests()).allMatch(request -> request.header("Idempotency-Key").isEmpty());
  }

  @Test
  void lockIsTakenWithoutTheQueueIfThatIsFull() throws InterruptedException {
    node.when(
        request -> request.target().contains("wait="),
        429,
        "{'detail':'no','outcome':'not_applied'}");
    node.then(404, ABSENT).then(200, FakeNode.WRITTEN);
    assertThat(client.lock("name", HOUR).isHeld()).isTrue();
  }

  @Test
  void lateResponseToAnEarlierWriteDoesNotEndTheLock() {
    long nowNanos = System.nanoTime();
    Validity validity = new Validity(HOUR, nowNanos, new ClientThreads().callbacks());
    validity.extend(nowNanos - HOUR.toNanos());
    assertThat(validity.isValid()).isTrue();
  }

  @Test
  void grantWithoutAResponseCountsOnlyOnceItIsWrittenAgain() throws InterruptedException {
    grantWithoutResponse(() -> {});
    assertThat(client.lock("name", HOUR).token()).isEqualTo(7);
    assertThat(node.requests().get(2).header("If-Match")).isEqualTo("\"1.5\"");
  }

  @Test
  void waiterThatIsInterruptedDuringTheGrantDeletesTheKey() {
    grantWithoutResponse(Thread.currentThread()::interrupt);
    assertThatThrownBy(() -> client.lock("name", HOUR)).isInstanceOf(InterruptedException.class);
    assertThat(node.requests())
        .anyMatch(delete -> delete.body().isEmpty() && delete.header("If-Match").contains("1.5"));
  }

  /** Applies the waiting write as revision 1.5, and closes its connection. */
  private void grantWithoutResponse(Runnable meanwhile) {
    node.when(
        request -> {
          if (!request.target().contains("wait=")) {
            return false;
          }
          node.then(200, "{'key':'name','value':'" + request.body() + "','epoch':1,'version':5}")
              .then(200, FakeNode.WRITTEN);
          meanwhile.run();
          return true;
        },
        FakeNode.HANG_UP,
        "");
  }

  @Test
  @Tag("slow")
  void lockEndsOnTimeWhileTheTokenSourceBlocks() throws Exception {
    node.then(200, FakeNode.WRITTEN);
    CompletableFuture<String> lateToken = new CompletableFuture<>();
    AtomicBoolean blocked = new AtomicBoolean();
    try (QuorateClient secured =
        QuorateClient.builder(node.url())
            .credentials(
                Credentials.NONE.withTokenSource(() -> blocked.get() ? lateToken.get() : "token"))
            .build()) {
      secured.async().write(Operation.put("starts the event loop", "")).join();
      FencedLock lock = secured.lock("name", Duration.ofSeconds(2));
      blocked.set(true);
      try {
        assertThat(lock.ended()).succeedsWithin(Duration.ofSeconds(30));
      } finally {
        lateToken.complete("token");
      }
    }
  }

  @Test
  @Tag("slow")
  void closeReleasesALockWhileTheTokenSourceBlocksAnotherThread() throws Exception {
    node.then(200, FakeNode.WRITTEN);
    CompletableFuture<Boolean> reading = new CompletableFuture<>();
    CompletableFuture<String> lateToken = new CompletableFuture<>();
    AtomicBoolean blocked = new AtomicBoolean();
    Credentials credentials =
        Credentials.NONE.withTokenSource(
            () -> blocked.get() && reading.complete(true) ? lateToken.get() : "token");
    QuorateClient secured = QuorateClient.builder(node.url()).credentials(credentials).build();
    secured.lock("name", HOUR);
    blocked.set(true);
    Thread.sleep(1_100); // the token is old now
    new Thread(credentials::token).start();
    reading.get();
    try {
      assertThat(CompletableFuture.runAsync(secured::close)).succeedsWithin(Duration.ofSeconds(30));
      assertThat(node.requests()).anyMatch(request -> !request.header("If-Match").isEmpty());
    } finally {
      lateToken.complete("token");
    }
  }

  @Test
  void interruptedHolderReleasesItsLock() throws InterruptedException {
    node.then(200, FakeNode.WRITTEN);
    FencedLock lock = client.lock("name", HOUR);
    Thread.currentThread().interrupt();
    lock.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(node.requests().get(1).header("If-Match")).isEqualTo("\"1.7\"");
  }
}
