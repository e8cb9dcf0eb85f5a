package io.quorate.it.support.util;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The exit status and output of a command. */
public record Command(int status, String printed) {

  /** Killed when this JVM exits: a paused node would not notice that its standard input closed. */
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> RUNNING.forEach(Launcher::killTree), "left-over-processes"));
  }

  /** Runs a command that must succeed, and returns its stdout. Its stderr is inherited. */
  public static String output(ProcessBuilder command) {
    Command result = run(command.redirectError(Redirect.INHERIT));
    assertThat(result.status()).as("status of %s", command.command()).isZero();
    return result.printed();
  }

  /** Whether the program exists and exits with status 0. */
  public static boolean succeeds(ProcessBuilder command) {
    try {
      return run(command.redirectError(Redirect.DISCARD)).status() == 0;
    } catch (UncheckedIOException missing) {
      return false;
    }
  }

  /** Runs a command to completion. */
  public static Command run(ProcessBuilder command) {
    Process process = start(command);
    try {
      byte[] printed = process.getInputStream().readAllBytes();
      return new Command(process.waitFor(), new String(printed, StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted during " + command.command(), interrupted);
    } finally {
      Launcher.killTree(process);
    }
  }

  /** Starts a command that is killed when this JVM exits. */
  public static Process start(ProcessBuilder command) {
    Process process = Unchecked.get(command::start);
    killAtExit(process);
    return process;
  }

  public static void killAtExit(Process process) {
    RUNNING.removeIf(known -> !known.isAlive());
    RUNNING.add(process);
  }
}
