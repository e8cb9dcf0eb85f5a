package io.quorate.client;

import java.util.Arrays;

/**
 * Finishes a close that a task has begun, if the JVM exits first. The task may call {@link
 * System#exit} next, and the client's daemon threads would not delay that.
 */
final class ExitHook {
  private final Thread thread;

  private ExitHook(Runnable action) {
    this.thread = new Thread(action, "quorate-exit");
  }

  /** The hook does nothing if the JVM is already shutting down, or forbids hooks. */
  static ExitHook add(Runnable action) {
    ExitHook hook = new ExitHook(action);
    try {
      Runtime.getRuntime().addShutdownHook(hook.thread);
    } catch (IllegalStateException | SecurityException refused) {
      // The close still goes on in the background.
    }
    return hook;
  }

  void remove() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
    } catch (IllegalStateException | SecurityException refused) {
      // The hook is running, or was never added.
    }
  }

  /** Whether the thread has called {@link System#exit}, which never returns. */
  static boolean isExiting(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(
            frame ->
                frame.getClassName().equals(Runtime.class.getName())
                    && frame.getMethodName().equals("exit"));
  }
}
