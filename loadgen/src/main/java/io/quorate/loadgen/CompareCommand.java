package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.charts.compare.Comparison;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.file.UnusableSweepException;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.loadgen.load.Flags;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the results of one sweep with those of an earlier one. */
@Command(
    description = {
      "Compares two sweeps side by side. Prints the ratio of B to A, and draws them over each other.",
      "Exit status: 0; 3 if B is worse than --fail-over allows; 2 for files that"
          + " cannot be read or have no result in common.",
      ""
    })
final class CompareCommand extends LoadCommand {
  /** Exit status when B is worse than allowed. */
  static final int REGRESSED = 3;

  private static final double MIN_FACTOR = 0.01;
  private static final double MAX_FACTOR = 1_000;

  private static final String SWEEP_PATH_HELP =
      "the directory that a sweep prints at the end, or the " + SweepFile.NAME + " in it";

  @Parameters(index = "0", paramLabel = "A", description = "the earlier sweep: " + SWEEP_PATH_HELP)
  private Path before = Path.of("");

  @Parameters(index = "1", paramLabel = "B", description = "the later sweep, in the same form")
  private Path after = Path.of("");

  @Option(
      names = "--fail-over",
      paramLabel = "FACTOR",
      description =
          "exit with status 3 when a mean or percentile of B is more than this times A's, or a"
              + " closed loop has that many times less throughput; such as 1.2")
  private @Nullable String failOver;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the charts go (default out/compare-<timestamp>)")
  private @Nullable Path out;

  @Mixin private final JsonOption json = new JsonOption();

  /** The output of {@code --json}. */
  record Result(
      String a,
      String b,
      Map<String, Map<String, Double>> ratios,
      List<String> differences,
      List<String> regressions) {}

  @Override
  protected int call(Terminal terminal) throws CommandException {
    Double factor =
        failOver == null
            ? null
            : (Double) Flags.number("--fail-over", failOver, MIN_FACTOR, MAX_FACTOR);
    Sweep a = read(before);
    Sweep b = read(after);
    if (Collections.disjoint(a.resultNames(), b.resultNames())) {
      throw CommandException.badUsage(
          after
              + ": has no result in common with "
              + before
              + ": got "
              + b.resultNames()
              + ", takes at least one of "
              + a.resultNames());
    }
    Comparison comparison = Comparison.of(a, b);
    PrintStream stdout = context().out();
    stdout.println("A " + before);
    stdout.println("B " + after);
    comparison.differences().forEach(stdout::println);
    comparison.table().forEach(stdout::println);
    comparison.verdicts().forEach(stdout::println);
    draw(comparison, out == null ? Flags.defaultOut("compare") : out);
    List<String> regressions = factor == null ? List.of() : comparison.regressions(factor);
    regressions.forEach(line -> stdout.println("REGRESSION: " + line));
    if (json.isSet()) {
      terminal
          .printer()
          .println(
              Json.compact(
                  new Result(
                      before.toString(),
                      after.toString(),
                      comparison.ratios(),
                      comparison.differences(),
                      regressions)));
    }
    return regressions.isEmpty() ? 0 : REGRESSED;
  }

  static Sweep read(Path given) throws CommandException {
    try {
      return SweepFile.read(Files.isDirectory(given) ? given.resolve(SweepFile.NAME) : given);
    } catch (UnusableSweepException unusable) {
      throw CommandException.badUsage(String.valueOf(unusable.getMessage()));
    }
  }

  private void draw(Comparison comparison, Path directory) throws CommandException {
    try {
      List<String> names = comparison.write(directory);
      context().out().println(names.size() + " charts in " + directory);
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + directory + ": " + failed);
    }
  }
}
