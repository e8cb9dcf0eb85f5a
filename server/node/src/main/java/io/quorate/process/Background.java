package io.quorate.process;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A thread for work that is too long for an event loop, such as digests and comparisons. Its queue
 * is bounded.
 */
public final class Background {

  private static final int QUEUE_CAPACITY = 16;
  private static final long CLOSE_SECONDS = 2;

  private final ThreadPoolExecutor executor;

  public Background(String name) {
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(QUEUE_CAPACITY),
            new DefaultThreadFactory(name, true));
    executor.allowCoreThreadTimeOut(true);
    NodeScope.onClose(this::close);
  }

  /** Waits for the queued tasks, which may write to the data directory. */
  private void close() {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        executor.shutdownNow();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs the task on this thread. The stage fails with {@link RejectedExecutionException} when the
   * queue is full.
   */
  public <T> CompletionStage<T> call(Callable<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      executor.execute(
          () -> {
            try {
              result.complete(task.call());
            } catch (Throwable failure) {
              Fatal.check(failure);
              result.completeExceptionally(failure);
            }
          });
    } catch (RejectedExecutionException queueFull) {
      result.completeExceptionally(queueFull);
    }
    return result;
  }
}
