package io.quorate.bench.rows;

import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.util.Set;

/** Measures rows that share the same servers. */
public interface Experiment {
  /** The rows that this experiment can measure. */
  Set<Row> rows();

  /**
   * Starts the servers, measures, and stops them again, even after a failure.
   *
   * @param wanted the rows to measure, not empty; their tools are installed
   * @throws CommandException when the measurement fails or the user stops it; rows that are already
   *     in the results stay there
   */
  void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException;
}
