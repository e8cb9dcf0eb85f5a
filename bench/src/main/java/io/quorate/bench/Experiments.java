package io.quorate.bench;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.rows.ApplicationRows;
import io.quorate.bench.rows.BareWriteRow;
import io.quorate.bench.rows.ColdStartRow;
import io.quorate.bench.rows.ColdWritesRow;
import io.quorate.bench.rows.Experiment;
import io.quorate.bench.rows.FailoverRatioRows;
import io.quorate.bench.rows.FailoverRows;
import io.quorate.bench.rows.HeapRow;
import io.quorate.bench.rows.IdleRows;
import io.quorate.bench.rows.LargeStoreRows;
import io.quorate.bench.rows.ReadRows;
import io.quorate.bench.rows.RestartRows;
import io.quorate.bench.rows.RoundTripRows;
import io.quorate.bench.rows.ScriptRows;
import io.quorate.bench.rows.TlsRows;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.ToolOutput;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Measures the rows of the table, one experiment after the other. */
public final class Experiments {
  private Experiments() {}

  /**
   * In the order in which they run: those that load the disk or fill memory run last.
   *
   * @param root of the source tree
   */
  public static List<Experiment> all(Path root) {
    return List.of(
        new ReadRows(),
        new TlsRows(root.resolve("docker/certificates")),
        new BareWriteRow(),
        new IdleRows(),
        new ColdStartRow(),
        new HeapRow(),
        new FailoverRows(),
        new FailoverRatioRows(),
        new RoundTripRows(),
        new ColdWritesRow(),
        new ApplicationRows(),
        new ScriptRows(root),
        new RestartRows(),
        new LargeStoreRows());
  }

  /**
   * Measures the requested rows, as far as possible. A failed experiment fails only its own rows.
   * Once the user stops the bench, all remaining rows are skipped.
   */
  static void measure(
      List<Experiment> experiments, Bench bench, Set<Row> requested, Results results) {
    // Reported first, because a run with a skipped row may be of no use, and takes an hour.
    for (Experiment experiment : experiments) {
      for (Row row : pendingRows(experiment, requested, results)) {
        String missing = missing(row);
        if (missing != null) {
          results.add(Result.skipped(row, missing));
        }
      }
    }
    for (Experiment experiment : experiments) {
      Set<Row> wanted = pendingRows(experiment, requested, results);
      if (!wanted.isEmpty()) {
        measure(experiment, bench, wanted, results);
      }
    }
  }

  /** The requested rows of an experiment that have no outcome yet. */
  private static Set<Row> pendingRows(Experiment experiment, Set<Row> requested, Results results) {
    Set<Row> rows = results.remaining(requested);
    rows.retainAll(experiment.rows());
    return rows;
  }

  private static void measure(
      Experiment experiment, Bench bench, Set<Row> wanted, Results results) {
    String reason = StopSignal.STOPPED;
    boolean broken = false;
    if (!bench.context().stop().isRequested()) {
      try {
        experiment.measure(bench, wanted, results);
        return;
      } catch (CommandException failure) {
        broken = !bench.context().stop().isRequested();
        reason = broken ? failure.line() : StopSignal.STOPPED;
      } catch (RuntimeException defect) {
        broken = true;
        reason = ToolOutput.excerpt(defect.toString());
      }
    }
    for (Row row : wanted) {
      if (!results.has(row)) {
        results.add(broken ? Result.failed(row, reason) : Result.skipped(row, reason));
      }
    }
  }

  /** Why a row cannot be measured here, or null. */
  private static @Nullable String missing(Row row) {
    return row.tools().stream()
        .filter(tool -> tool.find() == null)
        .map(Tool::missing)
        .reduce((one, other) -> one + "; " + other)
        .orElse(null);
  }
}
