package io.quorate.client;

import org.jspecify.annotations.Nullable;

/** Deletes a key that would otherwise stay until its time to live has passed. */
final class Cleanup {

  private Cleanup() {}

  /**
   * Runs repeatable calls to their end, even on an interrupted thread, which stays interrupted.
   * Returns any other failure, which leaves the key to expire, or else null.
   */
  static @Nullable QuorateException run(Runnable calls) {
    boolean interrupted = Thread.interrupted();
    QuorateException failure = attempt(calls);
    while (failure != null && Thread.interrupted()) {
      interrupted = true;
      failure = attempt(calls);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return failure;
  }

  private static @Nullable QuorateException attempt(Runnable calls) {
    try {
      calls.run();
      return null;
    } catch (QuorateException failed) {
      return failed;
    }
  }
}
