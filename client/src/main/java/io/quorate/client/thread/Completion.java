package io.quorate.client.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An event for which the application gets futures, such as the end of a lock. Their dependent
 * actions run as callbacks, so one that blocks or exits holds up neither the thread that ends the
 * lock nor another future. Thread-safe.
 */
public final class Completion {
  private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

  private final Callbacks callbacks;

  /** Guarded by this, like the next two fields. */
  private final List<CompletableFuture<Void>> pending = new ArrayList<>();

  private boolean done;
  private @Nullable Throwable failure;

  public Completion(Callbacks callbacks) {
    this.callbacks = callbacks;
  }

  public synchronized boolean isDone() {
    return done;
  }

  /** A future of the caller's own, which it may complete or cancel without any effect. */
  public synchronized CompletableFuture<Void> newFuture() {
    CompletableFuture<Void> future = new CompletableFuture<>();
    if (done) {
      settle(future, failure);
    } else {
      pending.add(future);
    }
    return future;
  }

  /** Returns when all futures are done. Their actions may still be running. */
  public void complete(@Nullable Throwable cause) {
    List<CompletableFuture<Void>> futures;
    synchronized (this) {
      if (done) {
        return;
      }
      done = true;
      failure = cause;
      futures = List.copyOf(pending);
      pending.clear();
    }
    futures.forEach(future -> callbacks.executeFirst(() -> settle(future, cause)));
    for (CompletableFuture<Void> future : futures) {
      // A thread in join() would help to run the actions.
      while (!future.isDone()) {
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  private static void settle(CompletableFuture<Void> future, @Nullable Throwable cause) {
    if (cause == null) {
      future.complete(null);
    } else {
      future.completeExceptionally(
          cause instanceof CompletionException ? cause : new CompletionException(cause));
    }
  }
}
