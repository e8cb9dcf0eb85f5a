package io.quorate.loadgen.cluster;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.process.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs as our child process. Its output goes to a file. Its standard input stays open
 * as long as our process runs; the node exits when the pipe closes, even if this process is killed.
 */
public final class NodeProcess implements AutoCloseable {
  private static final Pattern LISTENING = Pattern.compile("listening on (https?://\\S+)");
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

  private final String name;
  private final Process child;
  private final Path log;
  private final Thread drain;
  private final CompletableFuture<Optional<NodeUrl>> listening = new CompletableFuture<>();

  /** The last line of the node's output. */
  private volatile String lastLine = "(it printed nothing)";

  /** The part of our environment that a node inherits, without variables meant for another node. */
  public static Map<String, String> inheritedVariables() {
    return inheritedVariables(System.getenv());
  }

  public static Map<String, String> inheritedVariables(Map<String, String> environment) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.keySet().retainAll(INHERITED_VARIABLES);
    return variables;
  }

  private NodeProcess(String name, Process child, Path log) {
    this.name = name;
    this.child = child;
    this.log = log;
    drain = new Thread(this::drain, name + "-output");
    drain.setDaemon(true);
    drain.start();
  }

  /**
   * Starts a node.
   *
   * @param command what to run, with its arguments
   * @param variables the node's complete environment
   * @param log where its output goes
   * @throws CommandException when the command cannot be run
   */
  public static NodeProcess start(
      String name, List<String> command, Map<String, String> variables, Path log)
      throws CommandException {
    ProcessBuilder builder = Launcher.builder(command, variables).redirectErrorStream(true);
    try {
      return new NodeProcess(name, builder.start(), log);
    } catch (IOException failed) {
      throw CommandException.failed(name + " cannot be started: " + failed.getMessage());
    }
  }

  private void drain() {
    try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8);
        PrintWriter file =
            new PrintWriter(Files.newBufferedWriter(log, StandardCharsets.UTF_8), true)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        file.println(line);
        lastLine = line;
        Matcher matcher = LISTENING.matcher(line);
        if (matcher.find()) {
          listening.complete(Optional.ofNullable(NodeUrl.parse(matcher.group(1))));
        }
      }
    } catch (IOException | UncheckedIOException cutOff) {
      lastLine = "(output lost: " + cutOff.getMessage() + ")";
    } finally {
      listening.complete(Optional.empty());
    }
  }

  /** The node's name in messages. */
  public String name() {
    return name;
  }

  /** The node's URL; null if it is not listening yet, or exited before it did. */
  public @Nullable NodeUrl url() {
    return listening.getNow(Optional.empty()).orElse(null);
  }

  /** The node's process id. */
  public long pid() {
    return child.pid();
  }

  /**
   * Waits until the node listens.
   *
   * @throws CommandException with the node's last output line when it exits instead, or does not
   *     listen within {@code limit}, or the user requested a stop
   */
  public NodeUrl awaitListening(Duration limit, StopSignal stop) throws CommandException {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    while (!listening.isDone()) {
      if (stop.await(POLL)) {
        throw CommandException.failed("stopped before the cluster had started");
      }
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            name + " does not listen after " + limit.toSeconds() + " s: see " + log);
      }
    }
    Optional<NodeUrl> url = listening.join();
    if (url.isEmpty()) {
      awaitExit(Duration.ofSeconds(1));
      throw CommandException.failed(name + " did not start: " + lastLine);
    }
    return url.get();
  }

  /** The exit status and last output line; null while the node is running. */
  public @Nullable String exitMessage() {
    return child.isAlive()
        ? null
        : name + " ended with status " + child.exitValue() + ", its last line: " + lastLine;
  }

  /** Kills the node (SIGKILL), and waits for it to exit. */
  public void kill() {
    child.destroyForcibly();
    awaitExit(EXIT_TIMEOUT);
  }

  /** Sends SIGTERM, without waiting. */
  void terminate() {
    child.destroy();
  }

  /** Waits a bounded time for the node to exit, then kills it and its descendants. */
  void awaitExitOrKill() {
    Launcher.awaitExitOrKill(child, EXIT_TIMEOUT);
    awaitOutput();
  }

  /** Sends SIGTERM, then SIGKILL after a timeout. */
  @Override
  public void close() {
    terminate();
    awaitExitOrKill();
  }

  private void awaitExit(Duration limit) {
    Launcher.awaitExit(child, limit);
    awaitOutput();
  }

  private void awaitOutput() {
    try {
      drain.join(POLL.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
