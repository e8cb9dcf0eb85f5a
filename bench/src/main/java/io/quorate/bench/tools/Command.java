package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A command under a {@link ProcessGuard}, with its complete output. */
public final class Command implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final String name;
  private final Process child;
  private final Path output;

  private Command(String name, Process child, Path output) {
    this.name = name;
    this.child = child;
    this.output = output;
  }

  /**
   * Starts the command.
   *
   * @param name the command's name in messages
   * @param scratch where its output is kept until {@link #close}
   */
  private static Command start(String name, List<String> command, Path scratch)
      throws CommandException {
    try {
      Path output = Files.createTempFile(scratch, name + "-", ".out");
      ProcessBuilder builder = Launcher.builder(ProcessGuard.wrap(command));
      // The output is parsed, so only the character set may follow the user's locale.
      Map<String, String> variables = builder.environment();
      String all = variables.remove("LC_ALL");
      if (all != null && !all.isEmpty()) {
        variables.put("LC_CTYPE", all);
      }
      variables.putAll(Map.of("LC_MESSAGES", "C", "LC_NUMERIC", "C"));
      Process child = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      return new Command(name, child, output);
    } catch (IOException failed) {
      throw CommandException.failed(name + " cannot be started: " + failed.getMessage());
    }
  }

  /**
   * Runs a command to its end and returns what it printed.
   *
   * @throws CommandException when it ends with another status than 0, does not end in time, or the
   *     user requested a stop; the command no longer runs then
   */
  public static String run(
      String name, List<String> command, Path scratch, Duration limit, StopSignal stop)
      throws CommandException {
    try (Command running = start(name, command, scratch)) {
      running.awaitExit(limit, stop);
      String printed = running.printed();
      if (running.child.exitValue() != 0) {
        throw CommandException.failed(
            name + " ended with status " + running.child.exitValue() + ": " + lastLine(printed));
      }
      return printed;
    }
  }

  private static String lastLine(String printed) {
    List<String> lines = printed.strip().lines().toList();
    return lines.isEmpty() ? "(it printed nothing)" : lines.get(lines.size() - 1).strip();
  }

  private void awaitExit(Duration limit, StopSignal stop) throws CommandException {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    while (!Launcher.awaitExit(child, POLL)) {
      if (stop.isRequested() || Thread.currentThread().isInterrupted()) {
        throw CommandException.failed(StopSignal.STOPPED);
      }
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(name + " did not end within " + limit.toSeconds() + " s");
      }
    }
  }

  private String printed() throws CommandException {
    try {
      return Files.readString(output, StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw CommandException.failed(name + ": its output cannot be read: " + failed.getMessage());
    }
  }

  /** Stops the command if it is still running, and deletes its output. */
  @Override
  public void close() {
    if (child.isAlive()) {
      child.destroy();
      Launcher.awaitExitOrKill(child, EXIT_TIMEOUT);
    }
    try {
      Files.deleteIfExists(output);
    } catch (IOException left) {
      // The directory that contains it is removed later.
    }
  }
}
