package io.quorate.command.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Prepares, signals and kills child processes. An interrupt ends any wait early and leaves the
 * thread's interrupt flag set.
 */
public final class Launcher {
  private Launcher() {}

  /** Prepares a command that inherits this process's environment. */
  public static ProcessBuilder builder(List<String> command) {
    return new ProcessBuilder(command.stream().map(SystemText::forChild).toList());
  }

  /** Prepares a command with exactly the given environment. */
  public static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
    ProcessBuilder builder = builder(command);
    builder.environment().clear();
    environment.forEach(
        (name, value) -> builder.environment().put(name, SystemText.forChild(value)));
    return builder;
  }

  /** The word as a shell accepts it, with quotes only if it needs them. */
  public static String quoted(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Sends a signal such as {@code STOP} with {@code kill}, and returns whether that succeeded. */
  public static boolean signal(String signal, long pid) throws IOException {
    try {
      return builder(List.of("kill", "-" + signal, Long.toString(pid))).start().waitFor() == 0;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns whether the process exits within the timeout. */
  public static boolean awaitExit(Process process, Duration timeout) {
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for the process to exit; after the timeout, kills its tree and waits once more. */
  public static void awaitExitOrKill(Process process, Duration timeout) {
    if (!awaitExit(process, timeout)) {
      killTree(process);
      awaitExit(process, timeout);
    }
  }

  /** Kills the process and its descendants (SIGKILL), without waiting. */
  public static void killTree(Process process) {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /** The end of a child's log; empty if there is none. */
  public static String tail(Path log, int bytes) {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - bytes));
      return new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "";
    }
  }
}
