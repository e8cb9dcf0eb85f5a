package io.quorate.replication.export;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoop;
import io.quorate.replication.TestLoops;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Waiting for a state at one version. */
final class SnapshotBarrierTest {

  @AutoClose private final TestLoops loops = new TestLoops(1);
  private final EventLoop loop = loops.next();
  private final AtomicInteger runs = new AtomicInteger();
  private volatile boolean atOneVersion;
  private final SnapshotBarrier barrier = new SnapshotBarrier(loop, () -> atOneVersion);

  private CompletableFuture<Boolean> begin(long timeoutNanos) {
    return barrier.await(runs::incrementAndGet, timeoutNanos).toCompletableFuture();
  }

  private void onLoop(Runnable action) {
    join(CompletableFuture.runAsync(action, loop));
  }

  private void poll() {
    onLoop(() -> barrier.poll(System.nanoTime()));
  }

  @Test
  void actionRunsAtOnceIfTheStateIsAtOneVersion() {
    atOneVersion = true;
    assertThat(join(begin(0))).isTrue();
    assertThat(runs).hasValue(1);
  }

  @Test
  void reachingOneVersionRunsEachWaitingActionOnce() {
    CompletableFuture<Boolean> one = begin(TIMEOUT_NANOS);
    CompletableFuture<Boolean> other = begin(TIMEOUT_NANOS);
    poll();
    assertThat(one).isNotDone();
    assertThat(other).isNotDone();
    atOneVersion = true;
    poll();
    poll();
    assertThat(join(one)).isTrue();
    assertThat(join(other)).isTrue();
    assertThat(runs).hasValue(2);
  }

  @Test
  void expiredActionDoesNotRunLater() {
    CompletableFuture<Boolean> late = begin(1);
    poll();
    assertThat(join(late)).isFalse();
    atOneVersion = true;
    poll();
    assertThat(runs).hasValue(0);
  }

  @Test
  void stoppingNodeEndsTheWait() {
    CompletableFuture<Boolean> waiting = begin(TIMEOUT_NANOS);
    onLoop(() -> barrier.stop(System.nanoTime()));
    assertThat(join(waiting)).isFalse();
    assertThat(join(begin(TIMEOUT_NANOS))).isFalse();
    atOneVersion = true;
    assertThat(join(begin(TIMEOUT_NANOS))).isTrue();
  }

  @Test
  void failedActionReportsItsErrorAndBlocksNobodyElse() {
    atOneVersion = true;
    assertThatThrownBy(
            () ->
                join(
                    barrier.await(
                        () -> {
                          throw new IllegalStateException("planted");
                        },
                        TIMEOUT_NANOS)))
        .hasMessageContaining("planted");
    assertThat(join(begin(TIMEOUT_NANOS))).isTrue();
  }
}
