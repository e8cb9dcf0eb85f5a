package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/**
 * Logs failed attempts, at most one every few seconds, since an outage fails all calls.
 * Thread-safe.
 */
public final class FailureLog {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Callbacks callbacks;
  private final String subject;
  private long nextNanos = System.nanoTime();
  private long skipped;

  /** The subject begins each message. */
  public FailureLog(Callbacks callbacks, String subject) {
    this.subject = subject;
    this.callbacks = callbacks;
  }

  public synchronized void add(String problem) {
    if (System.nanoTime() - nextNanos < 0) {
      skipped++;
      return;
    }
    String message =
        subject
            + problem
            + (skipped == 0 ? "" : " (and " + skipped + " more since the last message)");
    nextNanos = System.nanoTime() + INTERVAL_NANOS;
    skipped = 0;
    // The application's logging may block, and the caller may be the event loop.
    callbacks.execute(() -> System.getLogger("io.quorate.client").log(Level.WARNING, message));
  }
}
