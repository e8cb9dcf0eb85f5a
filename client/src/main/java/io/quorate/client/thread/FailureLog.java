package io.quorate.client.thread;

import java.util.concurrent.TimeUnit;

/**
 * Logs failed attempts, at most one every few seconds, since an outage fails all calls.
 * Thread-safe.
 */
public final class FailureLog {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Warnings warnings;
  private long nextNanos = System.nanoTime();
  private long skipped;

  /** The subject begins each message. */
  public FailureLog(Callbacks callbacks, String subject) {
    this.warnings = new Warnings(callbacks, subject);
  }

  public synchronized void add(String problem) {
    if (System.nanoTime() - nextNanos < 0) {
      skipped++;
      return;
    }
    String message =
        problem + (skipped == 0 ? "" : " (and " + skipped + " more since the last message)");
    nextNanos = System.nanoTime() + INTERVAL_NANOS;
    skipped = 0;
    warnings.add(message);
  }
}
