package io.quorate.loadgen.grader.external;

import io.quorate.command.Durations;
import io.quorate.loadgen.engine.client.Response;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Sets another store's quorum, and owns the process that this may take. */
final class QuorumSwitch implements AutoCloseable {
  /** Longer than Docker waits before it kills a container. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);

  private static final Duration SLOW_COMMAND = Duration.ofSeconds(20);
  private static final String IF_FOREGROUND =
      "if it runs the store in the foreground, write quorum.server instead of quorum.command";

  private final TargetFile file;
  private final StoreClient client;
  private final StoreCommands commands;

  /** The command that is expected to be running. */
  private @Nullable Process process;

  /** Its descendants, which cannot be found any more once it has exited. */
  private final Set<ProcessHandle> descendants = new HashSet<>();

  private int current;

  /** Whether the command has been seen to exit, so that it does not run the store itself. */
  private boolean commandExits;

  QuorumSwitch(TargetFile file, StoreClient client, StoreCommands commands) {
    this.file = file;
    this.client = client;
    this.commands = commands;
  }

  /** The quorum that was set last. */
  int current() {
    return current;
  }

  /** Sets a quorum with a command that exits, even after Ctrl-C. */
  void restore(CommandTemplate command, int quorum) {
    close();
    if (commands.restore(command, quorum)) {
      current = quorum;
    }
  }

  /** After a command, the store may still be starting. */
  void set(int quorum) throws TargetException {
    int before = current;
    current = quorum;
    if (file.quorum instanceof TargetFile.ByRequest by) {
      request(by.request(), Placeholders.ofQuorum(quorum));
    } else if (file.quorum instanceof TargetFile.ByCommand by) {
      if (by.foreground()) {
        vacatePorts();
        start(by.command(), quorum);
      } else {
        restart(by.command(), quorum, before);
      }
    }
  }

  /** Sets a quorum with another command than the file's. The command must exit. */
  void setBy(CommandTemplate command, int quorum) throws TargetException {
    commands.runToEnd(command, quorum);
    current = quorum;
  }

  /** Ctrl-C also ends the command, which may have stopped the nodes and not yet started them. */
  private void restart(CommandTemplate command, int quorum, int before) throws TargetException {
    try {
      awaitExit(start(command, quorum), command);
      commandExits = true;
    } catch (TargetException failed) {
      if (commandExits && commands.stop().await(StoreClient.POLL)) {
        restore(command, before);
      }
      throw failed;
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

  private Process start(CommandTemplate command, int quorum) throws TargetException {
    Process started = commands.start(command, quorum);
    process = started;
    return started;
  }

  private void awaitExit(Process started, CommandTemplate command) throws TargetException {
    Deadline deadline = Deadline.after(file.startup);
    if (!exits(started, Deadline.after(Collections.min(List.of(SLOW_COMMAND, file.startup))))
        && !deadline.hasPassed()) {
      commands.print().accept("waiting for the command to exit; " + IF_FOREGROUND);
    }
    if (!exits(started, deadline)) {
      throw command.failure(
          "the command did not exit within "
              + Durations.format(file.startup)
              + "; raise startup, or, "
              + IF_FOREGROUND);
    }
    process = null;
    if (started.exitValue() != 0) {
      throw command.failure("the command exited with status " + started.exitValue());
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
        throw by.command()
            .failure(
                "the store exited with status "
                    + process.exitValue()
                    + (process.exitValue() == 0
                        ? "; if the command starts it in the background, write quorum.command instead of quorum.server"
                        : ""));
      }
      process.descendants().forEach(descendants::add);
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
