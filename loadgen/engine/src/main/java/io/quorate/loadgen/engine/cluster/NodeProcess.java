package io.quorate.loadgen.engine.cluster;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node, or another server, that runs as our child process and can be restarted. Its output goes
 * to a file. Its standard input stays open as long as our process runs; a node exits when the pipe
 * closes, even if this process is killed.
 *
 * <p>One thread at a time may start or stop it, and any may observe it.
 */
public final class NodeProcess implements AutoCloseable {
  /** The value of DATA_DIR for a node without a disk. */
  public static final String IN_MEMORY = "none";

  private static final Pattern LISTENING = Pattern.compile("listening on (https?://\\S+)\\s");
  private static final int MAX_LAST_LINE_BYTES = 16 << 10;
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Variables that nodes inherit. The JVM needs the locale variables to decode the path of its own
   * jar.
   */
  private static final List<String> INHERITED_VARIABLES =
      List.of(
          "PATH",
          "HOME",
          "TMPDIR",
          "TZ",
          "LANG",
          "LC_ALL",
          "LC_CTYPE",
          "LOCPATH",
          "LOCALE_ARCHIVE",
          "SystemRoot");

  /** One start of the process. */
  private static final class Run {
    final List<String> command;
    final Map<String, String> variables;
    final Process child;

    /** Where its output begins in the log. */
    final long logStart;

    /** Null until the output has been found to name it. */
    volatile @Nullable NodeUrl url;

    Run(List<String> command, Map<String, String> variables, Process child, long logStart) {
      this.command = List.copyOf(command);
      this.variables = Map.copyOf(variables);
      this.child = child;
      this.logStart = logStart;
    }
  }

  private final String name;
  private final Path log;
  private volatile Run run;

  /** The part of our environment that a node inherits, without variables meant for another node. */
  public static Map<String, String> inheritedVariables() {
    return inheritedVariables(System.getenv());
  }

  public static Map<String, String> inheritedVariables(Map<String, String> environment) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.keySet().retainAll(INHERITED_VARIABLES);
    return variables;
  }

  private NodeProcess(String name, Path log, Run run) {
    this.name = name;
    this.log = log;
    this.run = run;
  }

  /**
   * Starts the process, and does not wait. A node binds to loopback and keeps its data in memory,
   * unless a variable says otherwise.
   *
   * @param variables its environment, beside the {@link #inheritedVariables()}
   * @param log receives the output of all its runs; no other process may write there
   * @throws CommandException when the command cannot be run
   */
  public static NodeProcess start(
      String name, List<String> command, Map<String, String> variables, Path log)
      throws CommandException {
    return new NodeProcess(
        name, log, spawn(name, command, variables, Redirect.to(log.toFile()), 0));
  }

  private static Run spawn(
      String name, List<String> command, Map<String, String> variables, Redirect log, long logStart)
      throws CommandException {
    Map<String, String> own = new HashMap<>(variables);
    own.putIfAbsent("BIND_ADDRESS", LoopbackPort.HOST);
    own.putIfAbsent("DATA_DIR", IN_MEMORY);
    Map<String, String> all = new HashMap<>(inheritedVariables());
    all.put("EXIT_ON_STDIN_CLOSE", "true");
    // A note of this node's folder would stop the user's own node on the same port.
    all.put("XDG_STATE_HOME", Redirect.DISCARD.file().getAbsolutePath());
    all.putAll(own);
    ProcessBuilder builder = Launcher.builder(command, all);
    try {
      return new Run(
          command, own, builder.redirectErrorStream(true).redirectOutput(log).start(), logStart);
    } catch (IOException failed) {
      throw CommandException.failed(name + " cannot be started: " + failed.getMessage());
    }
  }

  /** Starts the process again after its exit, on the same port and with the same data. */
  public void restart() throws CommandException {
    restart(run.command, variables());
  }

  /** Starts the process again after its exit, with another command or environment. */
  public void restart(List<String> command, Map<String, String> variables) throws CommandException {
    awaitExitOrKill();
    File file = log.toFile();
    run = spawn(name, command, variables, Redirect.appendTo(file), file.length());
  }

  /** The name in messages. */
  public String name() {
    return name;
  }

  /** The variables with which a user can start this node again, on the same port. */
  public Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>(run.variables);
    NodeUrl url = url();
    if (url != null) {
      variables.put("PORT", Integer.toString(url.port()));
    }
    return variables;
  }

  /** The URL; null if the latest run is not listening yet, or exited before it did. */
  public @Nullable NodeUrl url() {
    Run latest = run;
    if (latest.url == null) {
      Matcher listening = LISTENING.matcher(readLog(latest.logStart));
      if (listening.find()) {
        latest.url = NodeUrl.parse(listening.group(1));
      }
    }
    return latest.url;
  }

  /** The process of the latest run. */
  public Process process() {
    return run.child;
  }

  public long pid() {
    return process().pid();
  }

  /** What the latest run has printed. */
  public String output() {
    return readLog(run.logStart);
  }

  private String lastLine() {
    return readLog(Math.max(run.logStart, log.toFile().length() - MAX_LAST_LINE_BYTES))
        .lines()
        .reduce("(it printed nothing)", (earlier, later) -> later);
  }

  private String readLog(long from) {
    try (InputStream file = Files.newInputStream(log)) {
      file.skipNBytes(from);
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "(output lost: " + unreadable + ")";
    }
  }

  /**
   * Waits until the node listens.
   *
   * @throws CommandException with the node's last output line when it exits instead, or does not
   *     listen within {@code limit}, or the user requested a stop
   */
  public NodeUrl awaitListening(Duration limit, StopSignal stop) throws CommandException {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    while (true) {
      boolean exited = !process().isAlive(); // read first: the output is complete after the exit
      NodeUrl url = url();
      if (url != null) {
        return url;
      }
      if (exited) {
        throw CommandException.failed(name + " did not start: " + lastLine());
      }
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            name + " does not listen after " + limit.toSeconds() + " s: see " + log);
      }
      if (stop.await(POLL)) {
        throw CommandException.failed("stopped before the cluster had started");
      }
    }
  }

  /** The exit status and last output line; null while the process is running. */
  public @Nullable String exitMessage() {
    Process child = process();
    return child.isAlive()
        ? null
        : name + " ended with status " + child.exitValue() + ", its last line: " + lastLine();
  }

  /** Kills the process (SIGKILL), and waits for it to exit. */
  public void kill() {
    Launcher.awaitExit(process().destroyForcibly(), EXIT_TIMEOUT);
  }

  /** Sends SIGTERM, without waiting. */
  void terminate() {
    process().destroy();
  }

  /** Waits a bounded time for the process to exit, then kills it and its descendants. */
  void awaitExitOrKill() {
    Launcher.awaitExitOrKill(process(), EXIT_TIMEOUT);
  }

  /** Sends SIGTERM, then SIGKILL after a timeout. */
  @Override
  public void close() {
    terminate();
    awaitExitOrKill();
  }
}
