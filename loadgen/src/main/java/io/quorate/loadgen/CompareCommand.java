package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.charts.compare.Comparison;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.file.UnusableSweepException;
import io.quorate.charts.json.Json;
import io.quorate.charts.report.VerdictTable;
import io.quorate.command.CommandException;
import io.quorate.command.FileProblem;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.flags.Flags;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two sweeps, and tabulates the verdicts of any number. */
@Command(
    description = {
      "Compares two sweeps side by side, or the verdicts on any number of stores.",
      "With two sweeps, A and B, prints the ratio of B to A, and draws both in the same charts."
          + " The verdicts of sweeps with --target go into one table, as HTML and CSV, in which each is named by its folder.",
      "Exit status: 0; 3 if B is worse than --fail-over allows; 2 for files that"
          + " cannot be read or have no result in common.",
      ""
    })
final class CompareCommand extends LoadCommand {
  /** Exit status when B is worse than allowed. */
  static final int REGRESSED = 3;

  private static final double MIN_FACTOR = 0.01;
  private static final double MAX_FACTOR = 1_000;

  @Parameters(
      arity = "1..*",
      paramLabel = "SWEEP",
      description =
          "the directory that a sweep prints at the end, or the "
              + SweepFile.NAME
              + " in it; to compare two sweeps, name the earlier one first")
  private List<Path> sweeps = new ArrayList<>();

  @Option(
      names = "--fail-over",
      paramLabel = "FACTOR",
      description =
          "exit with status 3 when a mean or percentile of B's latency is more than FACTOR (such as 1.2) times A's, or a"
              + " closed loop's throughput falls by more than FACTOR; also if B has new failures or lacks a result")
  private @Nullable String failOver;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the charts and the table go (default out/compare-<timestamp>)")
  private @Nullable Path out;

  @Mixin private final JsonOption json = new JsonOption();

  /** The output of {@code --json}. */
  record Result(
      String a,
      String b,
      Map<String, Map<String, Double>> ratios,
      List<String> differences,
      List<String> regressions) {}

  /** One store in the output of {@code --json}, if no figures are compared. */
  record Store(String name, String outcome, @Nullable Audit audit, String note) {}

  @Override
  protected int call(Terminal terminal) throws CommandException {
    Double factor =
        failOver == null
            ? null
            : (Double) Flags.number("--fail-over", failOver, MIN_FACTOR, MAX_FACTOR);
    Path directory = out == null ? Flags.defaultOut("compare") : out;
    if (sweeps.size() != 2) {
      if (factor != null) {
        throw CommandException.badUsage(
            "--fail-over: compares two sweeps, but got "
                + sweeps.size()
                + "; name two, or leave it out");
      }
      return printVerdicts(directory, terminal);
    }
    Path before = sweeps.get(0);
    Path after = sweeps.get(1);
    if (factor == null
        && (isFailedTrialBeside(before, after) || isFailedTrialBeside(after, before))) {
      return printVerdicts(directory, terminal);
    }
    Sweep a = read(before);
    Sweep b = read(after);
    boolean hasVerdicts = a.audit() != null || b.audit() != null;
    if (Collections.disjoint(a.resultNames(), b.resultNames())) {
      if (factor == null
          && (a.hasOnlyVerdicts()
              || b.hasOnlyVerdicts()
              || (a.audit() != null && b.audit() != null))) {
        return printVerdicts(directory, terminal);
      }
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
    draw(comparison, directory);
    if (hasVerdicts) {
      write(ResultFolders.table(sweeps), directory);
    }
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

  /** Whether a folder has a failed trial, or no results while the other has only verdicts. */
  private static boolean isFailedTrialBeside(Path folder, Path other) throws CommandException {
    return ResultFolders.hasFailed(folder)
        || (Files.isDirectory(folder)
            && !Files.exists(folder.resolve(SweepFile.NAME))
            && Files.exists(other.resolve(SweepFile.NAME))
            && read(other).hasOnlyVerdicts());
  }

  private int printVerdicts(Path directory, Terminal terminal) throws CommandException {
    VerdictTable table = ResultFolders.table(sweeps);
    table.lines().forEach(context().out()::println);
    write(table, directory);
    if (json.isSet()) {
      List<Store> stores =
          table.rows().stream()
              .map(row -> new Store(row.name(), row.outcome(), row.audit(), row.note()))
              .toList();
      terminal.printer().println(Json.compact(Map.of("stores", stores)));
    }
    return 0;
  }

  private void write(VerdictTable table, Path directory) throws CommandException {
    try {
      table.write(directory);
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot write " + directory + ": " + FileProblem.describe(failed));
    }
    context()
        .out()
        .println(
            "verdicts in " + directory.resolve(VerdictTable.PAGE) + " and " + VerdictTable.CSV);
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
      throw CommandException.failed(
          "cannot write " + directory + ": " + FileProblem.describe(failed));
    }
  }
}
