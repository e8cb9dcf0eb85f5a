package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/** Logs what goes wrong in the background of one lock, watch or similar object. Thread-safe. */
public final class Warnings {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final int MAX_KINDS = 32;

  private final Callbacks callbacks;
  private final String subject;

  /** The kinds of failures since the last success. Guarded by this. */
  private final Set<String> reported = new HashSet<>();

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

  /** Logs each kind of failure once between two successes. */
  public synchronized void onFailure(String predicate, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    // Numbers, such as sizes and addresses, vary within one kind.
    String kind = NUMBER.matcher(cause.toString()).replaceAll("");
    if (reported.size() < MAX_KINDS && reported.add(kind)) {
      add(predicate + ": " + cause.getMessage());
    }
  }

  public synchronized void onSuccess() {
    reported.clear();
  }
}
