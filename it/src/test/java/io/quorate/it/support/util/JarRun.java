package io.quorate.it.support.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A finished run of a packaged jar.
 *
 * @param out its standard output
 * @param err its standard error
 */
public record JarRun(int exitStatus, String out, String err) {

  private static final Duration LIMIT = Duration.ofSeconds(100);

  /**
   * Runs the jar without JVM options. Kills the process and fails if it does not exit in time.
   *
   * @param variables the Quorate variables of the process
   */
  public static JarRun of(Path jar, Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    return run(List.of(), jar, variables, arguments);
  }

  /** The same for a command of the server, which starts sooner from the class cache. */
  public static JarRun ofServer(Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    return run(ClassCache.options(Jars.SERVER), Jars.SERVER, variables, arguments);
  }

  /** Starts the jar without waiting. Standard error joins standard output. */
  public static Process start(Path jar, Redirect output, String... arguments) {
    ProcessBuilder builder = Jars.builder(command(List.of(), jar, arguments), Map.of());
    return Command.start(builder.redirectErrorStream(true).redirectOutput(output));
  }

  private static List<String> command(List<String> options, Path jar, String... arguments) {
    List<String> command = new ArrayList<>(List.of(Jars.java()));
    command.addAll(options);
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  private static JarRun run(
      List<String> options, Path jar, Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = command(options, jar, arguments);
    Path out = Files.createTempFile("quorate", ".out");
    Path err = Files.createTempFile("quorate", ".err");
    try {
      ProcessBuilder builder =
          Jars.builder(command, variables).redirectOutput(out.toFile()).redirectError(err.toFile());
      Process child = Command.start(builder);
      boolean exited = child.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
      child.destroyForcibly().waitFor();
      String printed = Files.readString(out);
      String errors = Files.readString(err);
      assertThat(exited)
          .as("%s exits within %s; its output:%n%s%n%s", jar, LIMIT, printed, errors)
          .isTrue();
      return new JarRun(child.exitValue(), printed, errors);
    } finally {
      Files.delete(out);
      Files.delete(err);
    }
  }

  /** Standard output followed by standard error. */
  public String printed() {
    return out + err;
  }
}
