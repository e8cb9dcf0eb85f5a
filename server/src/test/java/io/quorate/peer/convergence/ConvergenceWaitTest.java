package io.quorate.peer.convergence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoop;
import io.quorate.replication.TestLoops;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConvergenceWaitTest {

  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(30);

  @AutoClose private final TestLoops loops = new TestLoops(1);
  private final EventLoop loop = loops.next();
  private final AtomicInteger polls = new AtomicInteger();
  private final AtomicInteger comparisons = new AtomicInteger();

  @Test
  void comparisonStartsOnceTheFollowersHaveCaughtUp() {
    Convergence found = await(LONG_NANOS, 3, true);
    assertThat(found.converged()).isTrue();
    assertThat(polls.get()).isEqualTo(3);
    assertThat(comparisons.get()).isEqualTo(1);
  }

  @Test
  void inconclusiveComparisonIsRepeated() {
    assertThat(await(LONG_NANOS, 1, null, null, false).converged()).isFalse();
    assertThat(comparisons.get()).isEqualTo(3);
  }

  @Test
  void waitMayEndInconclusiveAtItsDeadline() {
    assertThat(await(0, Integer.MAX_VALUE, (Boolean) null).converged()).isNull();
    assertThat(comparisons.get()).isEqualTo(1);
  }

  @Test
  void failedComparisonFailsTheWait() {
    ConvergenceWait wait =
        new ConvergenceWait(
            loop,
            () -> clusterState(true, true),
            () -> CompletableFuture.failedFuture(new IllegalStateException("planted")),
            System.nanoTime() + LONG_NANOS);
    assertThatThrownBy(() -> wait.start().toCompletableFuture().get(10, TimeUnit.SECONDS))
        .hasMessageContaining("planted");
  }

  @Test
  void waitEndsAtOnceWhenTheLeadershipEnds() {
    ConvergenceWait wait =
        new ConvergenceWait(
            loop,
            () -> clusterState(polls.incrementAndGet() < 3, false),
            () -> CompletableFuture.completedFuture(found(comparisons.incrementAndGet() > 0)),
            System.nanoTime() + LONG_NANOS);
    Convergence found = wait.start().toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
    assertThat(found.converged()).isNull();
    assertThat(found.reason()).contains("epoch 1 has ended");
    assertThat(polls.get()).isEqualTo(3);
    assertThat(comparisons.get()).isZero();
  }

  @Test
  void cancelledWaitStopsPolling() {
    ConvergenceWait wait =
        new ConvergenceWait(
            loop,
            () -> clusterState(polls.incrementAndGet() > 0, false),
            CompletableFuture::new,
            System.nanoTime() + LONG_NANOS);
    loop.submit(() -> wait.start().toCompletableFuture().cancel(false)).syncUninterruptibly();
    assertThat(loop.submit(polls::get).syncUninterruptibly().getNow()).isZero();
  }

  @Test
  void failedPollFailsTheWait() {
    ConvergenceWait wait =
        new ConvergenceWait(
            loop,
            () -> {
              throw new IllegalStateException("planted");
            },
            () -> CompletableFuture.completedFuture(found(true)),
            System.nanoTime() + LONG_NANOS);
    assertThatThrownBy(() -> wait.start().toCompletableFuture().get(10, TimeUnit.SECONDS))
        .hasMessageContaining("planted");
  }

  private Convergence await(long timeoutNanos, int caughtUpAtPoll, @Nullable Boolean... results) {
    ConvergenceWait wait =
        new ConvergenceWait(
            loop,
            () -> clusterState(true, polls.incrementAndGet() >= caughtUpAtPoll),
            () -> CompletableFuture.completedFuture(found(results[comparisons.getAndIncrement()])),
            System.nanoTime() + timeoutNanos);
    return wait.start().toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
  }

  private static ConvergenceCheck.ClusterState clusterState(boolean leading, boolean caughtUp) {
    return new ConvergenceCheck.ClusterState(
        "leader",
        leading,
        1,
        1,
        List.of(new ConvergenceCheck.ClusterState.Follower("f", true, caughtUp, null)));
  }

  private static Convergence found(@Nullable Boolean converged) {
    return new Convergence(converged, 1, 1, 0, null, List.of(), List.of(), null);
  }
}
