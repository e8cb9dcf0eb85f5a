package io.quorate.http.exchange;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget for the requests that wait outside the core: for a leader, for an expiry, or
 * while they are forwarded. The last request may exceed the limit, so that a request of any size
 * can wait. Thread-safe.
 */
public final class WaitBudget {

  /** The futures and callbacks of one wait. */
  private static final long WAIT_BYTES = 400;

  private final long limitBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  public WaitBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** The problem for a request that may not wait. */
  public static Problem full() {
    return Problem.unavailable("too many requests of this kind are waiting already");
  }

  public boolean isFull() {
    return usedBytes.get() >= limitBytes;
  }

  /** Charges a request that retains this much heap. Run the result once, when the wait ends. */
  public Runnable charge(long requestBytes) {
    long bytes = WAIT_BYTES + requestBytes;
    usedBytes.addAndGet(bytes);
    return () -> usedBytes.addAndGet(-bytes);
  }
}
