package io.quorate.bench.comparison;

import io.quorate.command.CommandException;
import java.util.List;

/** The rows of one mode, each of which compares two sides. */
public interface RowSet {

  /**
   * The words of a report.
   *
   * @param name the base name of the report's files
   * @param first the side that is divided by the second
   * @param note what the figures are
   */
  record Legend(String name, String first, String second, String note) {}

  /** Rows that share their servers, so that a failure ends them all. */
  record Group(String name, Measurement measurement) {}

  /** Starts the servers of a group, gives the runner its turns, and stops the servers. */
  interface Measurement {
    void run(ComparisonRunner runner) throws CommandException;
  }

  Legend legend();

  /** The groups, in the order of the report. */
  List<Group> groups();
}
