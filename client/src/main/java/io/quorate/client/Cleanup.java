package io.quorate.client;

/** Deletes a key that would otherwise stay until its time to live has passed. */
final class Cleanup {

  private Cleanup() {}

  /**
   * Runs repeatable calls to their end, even on an interrupted thread, which stays interrupted. Any
   * other failure is ignored, because the key expires by itself.
   */
  static void run(Runnable calls) {
    boolean interrupted = Thread.interrupted();
    while (!succeeds(calls) && Thread.interrupted()) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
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
