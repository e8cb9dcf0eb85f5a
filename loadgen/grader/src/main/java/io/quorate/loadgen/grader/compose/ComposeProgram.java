package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Docker's Compose plugin, or the standalone program.
 *
 * @param words the start of each command
 */
public record ComposeProgram(List<String> words, Map<String, String> environment) {
  static final List<String> PLUGIN = List.of("docker", "compose");
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int MAX_OUTPUT_BYTES = 1 << 20;

  /** Standard output, followed by standard error if the command failed. */
  public record Result(boolean succeeded, String output) {}

  public static @Nullable ComposeProgram installed(Map<String, String> environment) {
    return Stream.of(PLUGIN, List.of("docker-compose"))
        .map(words -> new ComposeProgram(words, environment))
        .filter(program -> program.isOnPath() && program.with("version").run().succeeded())
        .findFirst()
        .orElse(null);
  }

  private boolean isOnPath() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(environment.getOrDefault("PATH", ""))
        .anyMatch(
            directory -> !directory.isEmpty() && new File(directory, words.get(0)).canExecute());
  }

  public ComposeProgram with(String... arguments) {
    return new ComposeProgram(
        Stream.concat(words.stream(), Stream.of(arguments)).toList(), environment);
  }

  /** Such as "Compose 2.38.2", or only "Compose" if the program prints no version. */
  String nameWithVersion() {
    Result version = with("version", "--short").run();
    return version.succeeded() ? ("Compose " + version.output()).strip() : "Compose";
  }

  /** The files merged, with these variables substituted. */
  Result config(List<Path> files, Map<String, String> variables) {
    ComposeProgram program = new ComposeProgram(words, variables);
    for (Path file : files) {
      program = program.with("-f", file.toAbsolutePath().toString());
    }
    return program.with("config").run();
  }

  /** Runs a short command. */
  public Result run() {
    return run(new StopSignal().orAfter(LIMIT));
  }

  /** Runs the command, and kills it at the signal. */
  public Result run(StopSignal stop) {
    try (var scratch = new ScratchDirectory(Files.createTempDirectory("quorate-compose"))) {
      Path out = scratch.path().resolve("out");
      Path err = scratch.path().resolve("err");
      Process process =
          Launcher.builder(words, environment)
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      process.getOutputStream().close();
      while (!Launcher.awaitExit(process, POLL)) {
        if (stop.await(Duration.ZERO)) {
          Launcher.killTree(process);
          break;
        }
      }
      boolean succeeded = !process.isAlive() && process.exitValue() == 0;
      String errors = succeeded ? "" : Launcher.tail(err, MAX_OUTPUT_BYTES);
      return new Result(succeeded, Launcher.tail(out, MAX_OUTPUT_BYTES) + errors);
    } catch (IOException | CommandException cannotRun) {
      return new Result(false, String.valueOf(cannotRun.getMessage()));
    }
  }
}
