package io.quorate.client;

import io.quorate.client.lock.Validity;
import io.quorate.client.thread.Warnings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Deletes the key of a lock or a lease, once. Every caller waits for that: the end of the validity
 * wakes the application, which may then close the client or exit. Thread-safe.
 */
final class Releaser {

  private final Validity validity;
  private final Quorum quorum;
  private final Warnings warnings;
  private final Runnable delete;

  /** Completes when nothing is left to do, with false if the delete has failed. */
  private final CompletableFuture<Boolean> done = new CompletableFuture<>();

  /** Whether the holder has ended the validity itself. Invariant: set before that end. */
  private volatile boolean resigned;

  private volatile boolean released;
  private final AtomicBoolean abandoned = new AtomicBoolean();

  Releaser(Validity validity, Quorum quorum, Warnings warnings, Runnable delete) {
    this.validity = validity;
    this.quorum = quorum;
    this.warnings = warnings;
    this.delete = delete;
    validity.whenEnded(
        () -> {
          if (!resigned) {
            warnings.add(
                validity.remainingNanos() > 0
                    ? "is lost: its key was deleted or replaced"
                    : "is lost: it was not renewed in time");
            done.complete(true);
          }
        });
  }

  Quorum quorum() {
    return quorum;
  }

  /** Whether {@link #release} has been called. */
  boolean isReleased() {
    return released;
  }

  /** Whether the validity has ended before the holder resigned. */
  boolean isLost() {
    return validity.hasEnded() && !resigned;
  }

  /** Runs an action when the validity ends. */
  void whenEnded(Runnable action) {
    validity.whenEnded(action);
  }

  void whenDone(Runnable action) {
    done.thenRun(action);
  }

  /** Ends the validity and the renewals. The key stays until {@link #release}, or its expiry. */
  void abandon(String reason) {
    // Read first: a concurrent caller that loses the flag resigns, and then nobody would warn.
    boolean hadEnded = validity.hasEnded();
    if (!abandoned.getAndSet(true) && !hadEnded) {
      warnings.add("is left to expire: " + reason);
    }
    resign();
  }

  boolean isAbandoned() {
    return abandoned.get();
  }

  private void resign() {
    if (!validity.hasEnded()) {
      resigned = true;
    }
    validity.end();
  }

  /** Resigns, and deletes the key unless it was lost before. Returns false if that has failed. */
  boolean release() {
    released = true;
    resign();
    synchronized (this) {
      if (!done.isDone()) {
        done.complete(!resigned || tryDelete());
      }
    }
    return done.join();
  }

  private boolean tryDelete() {
    QuorateException failure = Cleanup.run(delete);
    if (failure != null && !isAbandoned()) {
      warnings.add("cannot be released, and is left to expire: " + failure.getMessage());
    }
    return failure == null;
  }
}
