package io.quorate.bench.app;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An {@link Application} or another driver of a client in a process of its own, so that it has its
 * runtime's default options, and shares neither compiled code nor garbage with another system's
 * client.
 */
public final class ApplicationProcess implements AutoCloseable {
  /** Includes the start, and the inserts before the first turn. */
  private static final Duration RESPONSE_SLACK = Duration.ofMinutes(2);

  private static final Duration POLL = Duration.ofMillis(50);

  private final Bench bench;
  private final String label;
  private final String name;
  private final Process child;

  /** Starts the application, for the leader at this port of loopback. */
  public ApplicationProcess(Bench bench, Application.Store store, int port)
      throws CommandException {
    this(bench, store.label(), javaCommand(store, port));
  }

  /** Starts a driver that responds to lines on its standard input. */
  public ApplicationProcess(Bench bench, String label, List<String> command)
      throws CommandException {
    this.bench = bench;
    this.label = label;
    name = "the client of " + label;
    try {
      child =
          Launcher.builder(command, NodeProcess.inheritedVariables())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException failed) {
      throw CommandException.failed(name + " cannot be started: " + failed.getMessage());
    }
  }

  private static List<String> javaCommand(Application.Store store, int port) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx1g",
        "-Xlog:disable",
        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
        // Lettuce cannot connect if it finds both epoll and io_uring.
        "-Dio.lettuce.core.iouring=false",
        "-cp",
        System.getProperty("java.class.path"),
        Application.class.getName(),
        store.name(),
        Integer.toString(port));
  }

  /** The system, with its client if it has several. */
  public String label() {
    return label;
  }

  public long pid() {
    return child.pid();
  }

  /** Runs the load, and returns its operations per second. One failed call fails the turn. */
  public double perSecond(Application.Load load, Duration length) throws CommandException {
    return perSecond(load.name(), length);
  }

  /** The same for a load in the notation of the process. */
  public double perSecond(String load, Duration length) throws CommandException {
    send(load + " " + length.toMillis());
    String response = receive(length);
    try {
      return Double.parseDouble(response);
    } catch (NumberFormatException message) {
      throw CommandException.failed(name + " failed: " + response);
    }
  }

  /** If the process has exited, this fails silently, and its last line has the reason. */
  public void send(String line) {
    new PrintWriter(child.outputWriter(StandardCharsets.UTF_8), true).println(line);
  }

  /** Waits for the next line of the process, which is due after about {@code length}. */
  public String receive(Duration length) throws CommandException {
    CompletableFuture<Optional<String>> line =
        CompletableFuture.supplyAsync(
            () -> child.inputReader(StandardCharsets.UTF_8).lines().findFirst());
    bench.await(line::isDone, length.plus(RESPONSE_SLACK), POLL, name + " does not respond");
    return line.join().orElseThrow(() -> CommandException.failed(name + " failed: it exited"));
  }

  @Override
  public void close() {
    child.destroy();
    Launcher.awaitExitOrKill(child, Duration.ofSeconds(5));
  }
}
