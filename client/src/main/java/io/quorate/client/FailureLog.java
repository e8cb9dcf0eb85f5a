package io.quorate.client;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/**
 * Logs failed attempts, at most one every few seconds, since an outage fails all calls.
 * Thread-safe.
 */
final class FailureLog {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private long nextNanos = System.nanoTime();
  private long skipped;

  synchronized void add(String problem) {
    if (System.nanoTime() - nextNanos < 0) {
      skipped++;
      return;
    }
    String message =
        "a request has failed: "
            + problem
            + (skipped == 0 ? "" : " (and " + skipped + " more since the last message)");
    nextNanos = System.nanoTime() + INTERVAL_NANOS;
    skipped = 0;
    // The application's logging may block, and the caller may be the event loop.
    Callbacks.SHARED.execute(
        () -> System.getLogger("io.quorate.client").log(Level.WARNING, message));
  }
}
