package io.quorate.command;

import java.time.Duration;
import java.util.Optional;

/**
 * The launcher, if it waits for this JVM. Java exits with 1 if it cannot start, so where 1 is a
 * result, the launcher names another status for that result, and translates both.
 */
final class Supervisor {
  private static final String STATUS_PROPERTY = "quorate.statusForOne";
  private static final Duration POLL = Duration.ofMillis(200);

  private Supervisor() {}

  /** The JVM's exit status for a status that a command has returned. */
  static int encode(int status) {
    return status == 1 ? Integer.getInteger(STATUS_PROPERTY, status) : status;
  }

  /** Ends this JVM together with the launcher, which cannot forward SIGKILL. */
  static void follow() {
    if (System.getProperty(STATUS_PROPERTY) != null) {
      Thread thread = new Thread(Supervisor::exitWithParent, "supervisor");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void exitWithParent() {
    Optional<ProcessHandle> launcher = ProcessHandle.current().parent();
    try {
      // Unlike isAlive, the parent changes even if nobody reaps the launcher.
      while (isSame(launcher, ProcessHandle.current().parent())) {
        Thread.sleep(POLL.toMillis());
      }
      System.exit(ExitStatus.FAILED);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Compares only IDs. A parent is also unknown while the process has no file descriptor left. */
  private static boolean isSame(Optional<ProcessHandle> first, Optional<ProcessHandle> now) {
    return first.isEmpty() || now.isEmpty() || first.get().pid() == now.get().pid();
  }
}
