package io.quorate.client.lock;

import io.quorate.client.thread.Callbacks;
import io.quorate.client.thread.Completion;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The time during which a lock or a lease is certainly held, by this machine's monotonic clock.
 * When that time runs out, a strict validity ends. A resumable one only lapses, and a later renewal
 * makes it valid again. Thread-safe.
 */
public final class Validity {
  /**
   * The last tenth of the time to live is left for the holder to stop, and for clocks that drift.
   */
  private static final int MARGIN_DIVISOR = 10;

  private final long validNanos;
  private final boolean resumable;
  private final Callbacks callbacks;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private final Completion ended;
  private long endNanos;

  /** A strict validity. */
  public Validity(Duration ttl, long sentNanos, Callbacks callbacks) {
    this(ttl, sentNanos, /* resumable= */ false, callbacks);
  }

  /** Begins when the write that created the key was first sent. */
  public Validity(Duration ttl, long sentNanos, boolean resumable, Callbacks callbacks) {
    this.callbacks = callbacks;
    this.ended = new Completion(callbacks);
    this.resumable = resumable;
    validNanos = ttl.minus(ttl.dividedBy(MARGIN_DIVISOR)).toNanos();
    endNanos = sentNanos + validNanos;
  }

  /**
   * Extends the validity by a write that was first sent at this time, unless it has ended. A late
   * response to an earlier write does not shorten the validity.
   */
  public synchronized void extend(long sentNanos) {
    if (!hasEnded() && sentNanos + validNanos - endNanos > 0) {
      endNanos = sentNanos + validNanos;
    }
  }

  public synchronized long remainingNanos() {
    return endNanos - System.nanoTime();
  }

  /** The time after which this ends unless it is extended. */
  long nanosUntilEnd() {
    return resumable ? Long.MAX_VALUE : remainingNanos();
  }

  /** For a strict validity, the opposite of {@link #hasEnded}. */
  public boolean isValid() {
    return !lost.isDone() && remainingNanos() > 0;
  }

  /** Once true, this stays true. */
  public boolean hasEnded() {
    return lost.isDone() || nanosUntilEnd() <= 0;
  }

  public void end() {
    lost.complete(null);
    ended.complete(null);
  }

  /** As {@link #end}, for a thread that must not wait. */
  public void endSoon() {
    callbacks.executeFirst(this::end);
  }

  /** Runs the client's own code at {@link #end}, on the same thread. */
  public void whenEnded(Runnable action) {
    lost.thenRun(action);
  }

  /** For the application. Completes at {@link #end}, which the {@link Renewer} calls on time. */
  public CompletableFuture<Void> ended() {
    return ended.newFuture();
  }
}
