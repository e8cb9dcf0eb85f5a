package io.quorate.loadgen.grader.external;

import io.quorate.command.Durations;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of a target file.
 *
 * @param log receives their output
 * @param limit how long a command may take
 * @param owner removes the store after Ctrl-C, which no command may then outlive
 */
record StoreCommands(
    Path log,
    Duration limit,
    TargetFile.@Nullable Owner owner,
    StopSignal stop,
    Consumer<String> print) {
  private static final int TAIL_BYTES = 600;

  /** After Ctrl-C: longer than Docker takes to stop a container, but the JVM waits only 20 s. */
  private static final Duration STOP_GRACE = Duration.ofSeconds(12);

  /** Leaves standard input open, because a store may run until it ends. */
  Process start(CommandTemplate command, int quorum) throws TargetException {
    print.accept("running: " + command.describe(quorum));
    try {
      return command
          .builder(quorum, owner == null ? null : owner.environment())
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException failed) {
      throw command.failure(String.valueOf(failed.getMessage()));
    }
  }

  /** Runs a command that must not be left half done, even if the user stops the sweep. */
  void runToEnd(CommandTemplate command, int quorum) throws TargetException {
    Process process = start(command, quorum);
    await(process);
    end(process, command);
  }

  private void await(Process process) {
    Deadline deadline = Deadline.after(limit);
    while (process.isAlive() && !deadline.hasPassed() && !stop.isRequested()) {
      Launcher.awaitExit(process, StoreClient.POLL);
    }
    Launcher.awaitExit(process, stop.isRequested() ? grace() : Duration.ZERO);
  }

  private Duration grace() {
    return owner == null ? Collections.min(List.of(STOP_GRACE, limit)) : Duration.ZERO;
  }

  private void end(Process process, CommandTemplate command) throws TargetException {
    if (process.isAlive()) {
      Launcher.killTree(process);
      throw command.failure(
          "the command did not exit within "
              + Durations.format(stop.isRequested() ? grace() : limit));
    }
    if (process.exitValue() != 0) {
      throw command.failure("the command exited with status " + process.exitValue());
    }
  }

  /**
   * Runs a command that undoes a fault, and tells the user if that fails. Ctrl-C also ends a
   * running command, so a second attempt follows, which may outlive the sweep.
   */
  boolean restore(CommandTemplate command, int quorum) {
    for (int attempt = 1; ; attempt++) {
      try {
        Process process = start(command, quorum);
        await(process);
        if (process.isAlive() && stop.isRequested() && owner == null) {
          print.accept("the command continues in the background, to restore the store");
        } else {
          end(process, command);
        }
        return true;
      } catch (TargetException failed) {
        if (attempt > 1 || !stop.await(StoreClient.POLL)) {
          print.accept("the store is not restored: " + failed.getMessage());
          return false;
        }
      }
    }
  }

  /**
   * The end of the commands' output, as lines to append to a message. An owner shows the logs
   * itself.
   */
  String outputTail() {
    if (owner != null) {
      return "";
    }
    return Launcher.tail(log, TAIL_BYTES)
        .lines()
        .map(line -> "\n  output: " + TargetException.printable(line))
        .collect(Collectors.joining());
  }
}
