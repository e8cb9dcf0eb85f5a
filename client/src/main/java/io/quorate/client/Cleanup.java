package io.quorate.client;

/** Deletes a key that would otherwise stay until its time to live has passed. */
final class Cleanup {

  private Cleanup() {}

  /**
   * Runs repeatable calls to their end, even on an interrupted thread, which stays interrupted.
   * Returns false after any other failure, which leaves the key to expire.
   */
  static boolean run(Runnable calls) {
    boolean interrupted = Thread.interrupted();
    boolean succeeded = succeeds(calls);
    while (!succeeded && Thread.interrupted()) {
      interrupted = true;
      succeeded = succeeds(calls);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return succeeded;
  }

  private static boolean succeeds(Runnable calls) {
    try {
      calls.run();
      return true;
    } catch (QuorateException failed) {
      return false;
    }
  }
}
