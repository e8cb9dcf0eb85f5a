package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Logs what goes wrong in the background of one lock, watch or similar object. Thread-safe. */
public final class Warnings {
  private final Callbacks callbacks;
  private final String subject;

  /** The kind of the last failure; null after a success. Guarded by this. */
  private @Nullable Class<?> failing;

  /** The subject begins each message, such as "the lock jobs/1". */
  public Warnings(Callbacks callbacks, String subject) {
    this.callbacks = callbacks;
    this.subject = subject;
  }

  public void add(String predicate) {
    // The application's logging may block, and the caller may be the event loop.
    callbacks.execute(
        () -> System.getLogger("io.quorate.client").log(Level.WARNING, subject + " " + predicate));
  }

  /** Logs only the first in a series of failures of one kind. */
  public synchronized void onFailure(String predicate, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (!cause.getClass().equals(failing)) {
      failing = cause.getClass();
      add(predicate + ": " + cause.getMessage());
    }
  }

  public synchronized void onSuccess() {
    failing = null;
  }
}
