package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.LockLostException;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Registration;
import io.quorate.client.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the conformance suite cannot show of the Java client's tasks, registrations and bursts. */
@Timeout(300)
@Tag("slow")
final class ClientLifecycleTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int BURST = 1_000;

  @RegisterExtension static final QuorateExtension QUORATE = new QuorateExtension(1);

  private final ExecutorService threads = Executors.newFixedThreadPool(200);
  private final QuorateClient client = QuorateClient.connect(QUORATE.cluster().urls());

  @AfterEach
  void stop() {
    client.close();
    threads.shutdownNow();
  }

  @Test
  void taskPassesOnItsResultOrExceptionAndReleasesItsLock() throws InterruptedException {
    assertThat(client.withLock("task", HOUR, FencedLock::isHeld)).isTrue();
    IOException failure = new IOException();
    assertThatThrownBy(
            () ->
                client.withLock(
                    "task",
                    HOUR,
                    lock -> {
                      throw failure;
                    }))
        .isSameAs(failure);
    assertThat(client.holder("task")).isEmpty();
  }

  @Test
  void lossInterruptsOnlyTheTask() {
    FencedLock.Task<Boolean, RuntimeException> task =
        lock -> {
          client.delete("lost");
          assertThatThrownBy(lock::write).isInstanceOf(LockLostException.class);
          assertThat(Thread.currentThread().isInterrupted()).isTrue();
          return true;
        };
    assertThatThrownBy(() -> client.withLock("lost", HOUR, task))
        .isInstanceOf(LockLostException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void interruptOfTheApplicationOutlastsTheTask() throws InterruptedException {
    client.withLock(
        "interrupted",
        HOUR,
        lock -> {
          Thread.currentThread().interrupt();
          return true;
        });
    assertThat(Thread.interrupted()).isTrue();
    assertThat(client.holder("interrupted")).isEmpty();
  }

  @RepeatedTest(5) // the tasks are stopped in no particular order
  void closeWithinANestedTaskStopsBothAndEndsWithTheOuterOne() throws InterruptedException {
    client.register("closing/instance", HOUR, Map.of("closing/service", ""));
    FencedLock.Task<Boolean, RuntimeException> inner =
        lock -> {
          client.close();
          return Thread.currentThread().isInterrupted();
        };
    boolean bothStopped =
        client.withLock(
            "closing/outer",
            HOUR,
            lock ->
                client.withLock("closing/inner", HOUR, inner)
                    && Thread.currentThread().isInterrupted());
    assertThat(bothStopped).isTrue();
    assertThat(QUORATE.client().list("closing/")).isEmpty();
  }

  @Test
  void registrationWaitsUntilItsNameHasExpired() {
    client.write(Operation.put("instance", "dead").ttl(Duration.ofSeconds(1)));
    try (Registration registration = client.register("instance", HOUR, Map.of("service", "new"))) {
      assertThat(registration.isHeld()).isTrue();
      assertThat(client.get("service").map(KeyValue::text)).contains("new");
    }
  }

  @Test
  void refusedRegistrationLeavesNoLease() {
    assertThatThrownBy(() -> client.register("refused", HOUR, Map.of("x".repeat(600), "")))
        .isInstanceOf(RejectedException.class);
    assertThat(client.get("refused")).isEmpty();
  }

  @Test
  void burstOfUpdatesLosesNone() throws Exception {
    Callable<Future<byte[]>> start =
        () -> client.async().update("count", ClientLifecycleTest::plusOne, Quorum.DEFAULT);
    for (Future<Future<byte[]>> call : threads.invokeAll(Collections.nCopies(BURST, start))) {
      call.get().get();
    }
    runBurst(() -> client.update("count", ClientLifecycleTest::plusOne));
    assertThat(client.increment("count", 0)).isEqualTo(2 * BURST);
  }

  @Test
  void burstOfFencedWritesKeepsTheLock() throws Exception {
    try (FencedLock lock = client.lock("import", Duration.ofSeconds(10))) {
      runBurst(() -> lock.write(Operation.add("rows", 1)));
    }
    assertThat(client.increment("rows", 0)).isEqualTo(BURST);
  }

  private <T> void runBurst(Callable<T> call) throws Exception {
    for (Future<T> result : threads.invokeAll(Collections.nCopies(BURST, call))) {
      result.get();
    }
  }

  private static byte[] plusOne(Optional<KeyValue> current) {
    int count = current.map(entry -> Integer.parseInt(entry.text())).orElse(0);
    return Integer.toString(count + 1).getBytes(UTF_8);
  }
}
