package io.quorate.bench.features;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a checkout's {@code ./quorate}.
 *
 * @param output receives the standard output of each command, in place of the previous one's
 */
record CommandLine(Bench bench, Path launcher, Endpoint endpoint, Path output) {
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);
  private static final Path NO_INPUT = Path.of("/dev/null");

  /** The arguments are the input file, the output file and the command. */
  private static final String REDIRECT = "in=$1 out=$2; shift 2; exec \"$@\" <\"$in\" >\"$out\"";

  private static final String EXPECT_STATUS_1 = "\"$@\"; [ $? = 1 ]";

  /**
   * The launcher builds a command's jar at its first use, and the class cache in the second command
   * that uses a cluster. Neither must be timed.
   */
  void build() throws CommandException {
    for (String name : List.of("get", "backup")) {
      bench.run("quorate", command(NO_INPUT, List.of(name, "--help")), BUILD_TIMEOUT);
    }
    run("list", "--count");
    run("list", "--count");
  }

  /** Runs a command that uses the cluster. */
  void run(String... arguments) throws CommandException {
    runWithInput(NO_INPUT, arguments);
  }

  void runWithInput(Path input, String... arguments) throws CommandException {
    bench.run("quorate", command(input, connected(arguments)), Endpoint.RUN_TIMEOUT);
  }

  /** Compares an export with the cluster, and fails unless they differ. */
  void diff(Path old, String prefix) throws CommandException {
    List<String> arguments =
        trusting("diff", old.toString(), endpoint.url().toString(), "--prefix=" + prefix, "--json");
    List<String> all = new ArrayList<>(List.of("sh", "-c", EXPECT_STATUS_1, "sh"));
    all.addAll(command(NO_INPUT, arguments));
    bench.run("quorate", all, Endpoint.RUN_TIMEOUT);
  }

  /** Runs a command that uses only files. */
  void runOffline(String... arguments) throws CommandException {
    bench.run("quorate", command(NO_INPUT, List.of(arguments)), Endpoint.RUN_TIMEOUT);
  }

  /** Starts a command that uses the cluster until it is stopped. */
  NodeProcess start(String... arguments) throws CommandException {
    return bench.server("quorate", command(NO_INPUT, connected(arguments)));
  }

  private List<String> connected(String... arguments) {
    List<String> all = trusting(arguments);
    all.add("--url=" + endpoint.url());
    return all;
  }

  private List<String> trusting(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    if (endpoint.authority() != null) {
      all.add("--ca=" + endpoint.authority());
    }
    return all;
  }

  private List<String> command(Path input, List<String> arguments) {
    List<String> all =
        new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home")));
    all.add("TMPDIR=" + bench.scratch()); // revert leaves a file there
    all.addAll(List.of("sh", "-c", REDIRECT, "sh", input.toString(), output.toString()));
    all.add(launcher.toString());
    all.addAll(arguments);
    return all;
  }
}
