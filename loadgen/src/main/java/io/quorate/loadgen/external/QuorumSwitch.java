package io.quorate.loadgen.external;

import io.quorate.command.Durations;
import io.quorate.loadgen.client.Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sets another store's quorum, and owns the process that this may take. */
final class QuorumSwitch implements AutoCloseable {
  /** Longer than Docker waits before it kills a container. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);

  private static final Duration SLOW_COMMAND = Duration.ofSeconds(20);
  private static final int TAIL_BYTES = 600;
  private static final String IF_FOREGROUND =
      "if it runs the store in the foreground, write quorum.server instead of quorum.command";

  private final TargetFile file;
  private final StoreClient client;
  private final Path log;
  private final Consumer<String> print;

  /** The command that is expected to be running. */
  private @Nullable Process process;

  /** Its descendants, which cannot be found any more once it has exited. */
  private final Set<ProcessHandle> descendants = new HashSet<>();

  /**
   * @param log receives the commands' output
   */
  QuorumSwitch(TargetFile file, StoreClient client, Path log, Consumer<String> print) {
    this.file = file;
    this.client = client;
    this.log = log;
    this.print = print;
  }

  /** After a command, the store may still be starting. */
  void set(int quorum) throws TargetException {
    if (file.quorum instanceof TargetFile.ByRequest by) {
      request(by.request(), Placeholders.ofQuorum(quorum));
    } else if (file.quorum instanceof TargetFile.ByCommand by) {
      if (by.foreground()) {
        vacatePorts();
        start(by.command(), quorum);
      } else {
        awaitExit(start(by.command(), quorum), by.command());
      }
    }
  }

  private void request(RequestTemplate request, Map<String, String> values) throws TargetException {
    boolean listening = client.isListening(file.leader);
    Response response = client.await(client.send(file.leader, request, values));
    if (!Acknowledgements.isSuccess(response, null)) {
      throw new TargetException(
          listening ? "the quorum could not be set" : Trial.NO_LEADER,
          request.describe(file.leader, values),
          response,
          listening ? request.setting() : file.leaderLine);
    }
  }

  /** A store that still has the port would be measured in place of the new one. */
  private void vacatePorts() throws TargetException {
    Deadline deadline = Deadline.after(process == null ? Duration.ZERO : STOP_TIMEOUT);
    close();
    while (client.isListening(file.leader)) {
      if (deadline.hasPassed()) {
        throw new TargetException(
            file.leader + " is in use; stop the store, because quorum.server starts it");
      }
      client.pause(StoreClient.POLL);
    }
  }

  /** Leaves standard input open, because a store may run until it ends. */
  private Process start(CommandTemplate command, int quorum) throws TargetException {
    print.accept("running: " + command.describe(quorum));
    try {
      Process started =
          command
              .builder(quorum)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      process = started;

      return started;
    } catch (IOException failed) {
      throw new TargetException(failed.getMessage() + "\n  check " + command.setting());
    }
  }

  private void awaitExit(Process started, CommandTemplate command) throws TargetException {
    Deadline deadline = Deadline.after(file.startup);
    if (!exits(started, Deadline.after(Collections.min(List.of(SLOW_COMMAND, file.startup))))
        && !deadline.hasPassed()) {
      print.accept("waiting for the command to exit; " + IF_FOREGROUND);
    }
    if (!exits(started, deadline)) {
      throw failure(
          "the command did not exit within "
              + Durations.format(file.startup)
              + "; raise startup, or, "
              + IF_FOREGROUND,
          command);
    }
    process = null;
    if (started.exitValue() != 0) {
      throw failure("the command exited with status " + started.exitValue(), command);
    }
  }

  private boolean exits(Process started, Deadline deadline) throws TargetException {
    while (started.isAlive() && !deadline.hasPassed()) {
      client.pause(StoreClient.POLL);
    }
    return !started.isAlive();
  }

  /** Fails if a store in the foreground has exited. */
  void checkRunning() throws TargetException {
    if (process != null && file.quorum instanceof TargetFile.ByCommand by) {
      if (!process.isAlive()) {
        throw failure(
            "the store exited with status "
                + process.exitValue()
                + (process.exitValue() == 0
                    ? "; if the command starts it in the background, write quorum.command instead of quorum.server"
                    : ""),
            by.command());
      }
      process.descendants().forEach(descendants::add);
    }
  }

  private TargetException failure(String problem, CommandTemplate command) {
    return new TargetException(problem + "\n  check " + command.setting());
  }

  /** The end of the commands' output, as lines to append to a message. */
  String outputTail() {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
      return new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
          .lines()
          .map(line -> "\n  output: " + TargetException.printable(line))
          .collect(Collectors.joining());
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** Stops the running command and its descendants: with SIGTERM, and later with SIGKILL. */
  @Override
  public void close() {
    if (process == null) {
      return;
    }
    process.descendants().forEach(descendants::add);
    process.destroy();
    descendants.forEach(ProcessHandle::destroy);
    Deadline deadline = Deadline.after(STOP_TIMEOUT);
    // An orphan that nobody reaps counts as alive, but has no command any more.
    while (!deadline.hasPassed()
        && (process.isAlive()
            || descendants.stream()
                .anyMatch(child -> child.isAlive() && child.info().command().isPresent()))) {
      LockSupport.parkNanos(StoreClient.POLL.toNanos());
    }
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    descendants.clear();
    process = null;
  }
}
