package io.quorate.bench.comparison;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import java.util.ArrayList;
import java.util.List;

/** Measures a set of rows. A group that fails keeps its rows, and does not stop the others. */
public final class ComparisonRunner {
  private final Bench bench;
  private final List<Repetition> repetitions = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  private ComparisonRunner(Bench bench) {
    this.bench = bench;
  }

  /** Starts no further group once the user has requested a stop. */
  public static ComparisonReport run(Bench bench, RowSet set) {
    ComparisonRunner runner = new ComparisonRunner(bench);
    set.groups().forEach(runner::measure);
    List<ComparedRow> rows =
        runner.repetitions.stream().flatMap(repetition -> repetition.rows().stream()).toList();
    return new ComparisonReport(set.legend(), rows, runner.skipped, runner.problems);
  }

  private void measure(RowSet.Group group) {
    if (bench.context().stop().isRequested()) {
      problems.add(group.name() + ": " + StopSignal.STOPPED);
      return;
    }
    bench.printProgress(group.name() + ": starting");
    try {
      group.measurement().run(this);
    } catch (CommandException failure) {
      String problem = group.name() + ": " + failure.getMessage();
      bench.printProgress(problem);
      problems.add(problem);
    }
  }

  /** Repeats turns for the plan's rounds. Its rows become part of the report. */
  public Repetition repetition(int spareTurns) {
    Repetition repetition = new Repetition(bench.plan().rounds(), spareTurns);
    repetitions.add(repetition);
    return repetition;
  }

  /** Notes why rows are missing, if that is no failure. */
  public void skip(String reason) {
    if (!skipped.contains(reason)) {
      skipped.add(reason);
    }
  }
}
