package io.quorate.bench.app;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An {@link Application} in a JVM of its own, so that it has Java's default options, and shares
 * neither compiled code nor garbage with another system's client.
 */
public final class ApplicationProcess implements AutoCloseable {
  /** Includes the start, and the inserts before the first turn. */
  private static final Duration RESPONSE_SLACK = Duration.ofMinutes(2);

  private static final Duration POLL = Duration.ofMillis(50);

  private final Bench bench;
  private final String name;
  private final Process child;

  /** Starts the application, for the leader at this port of loopback. */
  public ApplicationProcess(Bench bench, Application.Store store, int port)
      throws CommandException {
    this.bench = bench;
    name = "the client of " + store.label();
    List<String> command =
        List.of(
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
    try {
      child =
          Launcher.builder(command, NodeProcess.inheritedVariables())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException failed) {
      throw CommandException.failed(name + " cannot be started: " + failed.getMessage());
    }
  }

  public long pid() {
    return child.pid();
  }

  /** Runs the load, and returns its operations per second. One failed call fails the turn. */
  public double perSecond(Application.Load load, Duration length) throws CommandException {
    // If the child has exited, this write fails silently, and its last line has the reason.
    new PrintWriter(child.outputWriter(StandardCharsets.UTF_8), true)
        .println(load + " " + length.toMillis());
    CompletableFuture<String> line =
        CompletableFuture.supplyAsync(
            () ->
                child.inputReader(StandardCharsets.UTF_8).lines().findFirst().orElse("it exited"));
    bench.await(line::isDone, length.plus(RESPONSE_SLACK), POLL, name + " does not respond");
    try {
      return Double.parseDouble(line.join());
    } catch (NumberFormatException message) {
      throw CommandException.failed(name + " failed: " + line.join());
    }
  }

  @Override
  public void close() {
    child.destroy();
    Launcher.awaitExitOrKill(child, Duration.ofSeconds(5));
  }
}
