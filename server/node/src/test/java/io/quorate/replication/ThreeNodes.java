package io.quorate.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.store.Entry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Three nodes without disks over real sockets, each on a loop of its own. The first leads the other
 * two when a test begins.
 */
public final class ThreeNodes implements BeforeEachCallback, AfterEachCallback {

  public static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final Settings settings;
  private final TestLoops loops = new TestLoops(3);
  final LoopbackNode first = loops.node("first", 1);
  final LoopbackNode second = loops.node("second", 2);
  final LoopbackNode third = loops.node("third", 3);

  ThreeNodes(Settings settings) {
    this.settings = settings;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    second.follow();
    third.follow();
    first.lead(List.of(second, third), settings);
    await().until(() -> first.serves() && second.isCaughtUp() && third.isCaughtUp());
    await().until(() -> first.leader().notReadyReason().isEmpty());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    for (LoopbackNode node : List.of(first, second, third)) {
      node.driver().stop().toCompletableFuture().join();
    }
    loops.close();
  }

  static void put(LoopbackNode leader, String key, String value) {
    put(leader, key, value, 2);
  }

  static void put(LoopbackNode leader, String key, String value, int required) {
    RecordingWaiter outcome = new RecordingWaiter();
    leader.leader().write(request(key, value, required, outcome));
    assertThat(join(outcome.result)).isEqualTo("CONFIRMED");
  }

  /** A put with the timeout that all writes have here. */
  static WriteRequest request(String key, String value, int required, Waiter waiter) {
    return TestRequests.write(
        Key.of(key),
        bytes(value),
        Condition.NONE,
        required,
        System.nanoTime() + TIMEOUT_NANOS,
        waiter);
  }

  static boolean holds(LoopbackNode node, String key, String value) {
    Entry held = node.published().store().newest(Key.of(key));
    byte[] bytes = held == null ? null : held.value();
    return bytes != null && new String(bytes, UTF_8).equals(value);
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  public static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(2 * TIMEOUT_NANOS, TimeUnit.NANOSECONDS).join();
  }

  /** Records a write's outcome as text. */
  static final class RecordingWaiter implements Waiter {
    final CompletableFuture<String> result = new CompletableFuture<>();

    @Override
    public void completed(WriteResult write, Outcome outcome) {
      result.complete(outcome.name());
    }

    @Override
    public void refused(Refusal refusal) {
      result.complete(refusal.kind() + " " + refusal.location());
    }
  }
}
