package io.quorate.peer.convergence;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas once the followers have caught up, and again until there is a result, the
 * deadline has passed or the leadership has ended. Waits on the leader's loop, so that a long wait
 * blocks no thread that the next one needs.
 */
public final class ConvergenceWait {

  private static final long POLL_INTERVAL_MILLIS = 10;

  private final EventLoop loop;
  private final Supplier<ConvergenceCheck.ClusterState> clusterState;
  private final Supplier<CompletionStage<Convergence>> compare;
  private final long deadlineNanos;
  private final CompletableFuture<Convergence> result = new CompletableFuture<>();

  /**
   * Does nothing before {@link #start}.
   *
   * @param clusterState called on the loop
   * @param compare compares once, on another thread
   */
  public ConvergenceWait(
      EventLoop loop,
      Supplier<ConvergenceCheck.ClusterState> clusterState,
      Supplier<CompletionStage<Convergence>> compare,
      long deadlineNanos) {
    this.loop = loop;
    this.clusterState = clusterState;
    this.compare = compare;
    this.deadlineNanos = deadlineNanos;
  }

  /** Cancelling the result ends the wait. */
  public CompletionStage<Convergence> start() {
    loop.execute(this::poll);
    return result;
  }

  private void poll() {
    if (result.isCancelled()) {
      return;
    }
    try {
      evaluate(clusterState.get());
    } catch (RuntimeException bug) {
      result.completeExceptionally(bug);
    }
  }

  private void evaluate(ConvergenceCheck.ClusterState state) {
    boolean expired = System.nanoTime() - deadlineNanos >= 0;
    if (!state.leading()) {
      result.complete(ConvergenceCheck.ended(state));
    } else if (expired || state.allCaughtUp()) {
      compare
          .get()
          .whenCompleteAsync((found, failure) -> onCompared(found, failure, expired), loop);
    } else {
      schedulePoll();
    }
  }

  private void onCompared(
      @Nullable Convergence found, @Nullable Throwable failure, boolean expired) {
    if (found == null) {
      result.completeExceptionally(
          failure == null
              ? new IllegalStateException("the comparison returned no result")
              : failure);
    } else if (expired || found.converged() != null) {
      result.complete(found);
    } else {
      schedulePoll();
    }
  }

  private void schedulePoll() {
    loop.schedule(this::poll, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }
}
