package io.quorate.bench.app;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program in TypeScript or Python that loads Quorate or Valkey through their clients in that
 * language. Each program documents its arguments and its input.
 *
 * @param peer the name and version of Valkey's client
 */
public record ScriptDriver(String language, String peer, List<String> command) {
  private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(5);

  public static ScriptDriver typeScript(Bench bench, Path root) throws CommandException {
    return of(bench, "TypeScript", typeScriptProgram(bench, root, "bench-driver.js"));
  }

  /**
   * The command of a program among the TypeScript client's tests. Builds the client first, so that
   * the figures are those of the current sources.
   */
  public static List<String> typeScriptProgram(Bench bench, Path root, String name)
      throws CommandException {
    Path project = root.resolve("typescript");
    bench.run(
        "npm",
        List.of(Tool.NPM.path(), "--prefix", project.toString(), "run", "--silent", "build"),
        PREPARE_TIMEOUT);
    return List.of(Tool.NODE.path(), project.resolve("build/test").resolve(name).toString());
  }

  /** Needs {@link #hasPythonPeer}. */
  public static ScriptDriver python(Bench bench, Path root) throws CommandException {
    return of(bench, "Python", pythonProgram(root, "bench_driver.py"));
  }

  /** The command of a program among the Python client's tests. */
  public static List<String> pythonProgram(Path root, String name) {
    String sources = "PYTHONPATH=" + root.resolve("python/src");
    Path script = root.resolve("python/tests").resolve(name);
    return List.of("env", sources, Tool.PYTHON.path(), script.toString());
  }

  /** Whether Python has redis-py, and hiredis as its faster parser. */
  public static boolean hasPythonPeer(Bench bench) throws CommandException {
    String program =
        "from importlib.util import find_spec; print(all(map(find_spec, ['redis', 'hiredis'])))";
    List<String> command = List.of(Tool.PYTHON.path(), "-E", "-c", program);
    return bench.run(Tool.PYTHON.command(), command, PREPARE_TIMEOUT).strip().endsWith("True");
  }

  /** Starts Quorate's client, for the leader at this port of loopback. */
  public ApplicationProcess startQuorate(Bench bench, int port) throws CommandException {
    return new ApplicationProcess(
        bench, "Quorate (" + language + ")", with(command, "quorate", Integer.toString(port)));
  }

  /** Starts Valkey's client, for the primary at this port of loopback. */
  public ApplicationProcess startValkey(Bench bench, int port) throws CommandException {
    return new ApplicationProcess(
        bench, "Valkey (" + peer + ")", with(command, "valkey", Integer.toString(port)));
  }

  private static ScriptDriver of(Bench bench, String language, List<String> command)
      throws CommandException {
    String peer = bench.run(language, with(command, "peer"), PREPARE_TIMEOUT).strip();
    return new ScriptDriver(language, peer, command);
  }

  private static List<String> with(List<String> command, String... arguments) {
    return Stream.concat(command.stream(), Stream.of(arguments)).toList();
  }
}
