package io.quorate.bench.results;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The outcome of each row so far. Prints each one when it is added. */
public final class Results {
  private final Map<Row, Result> byRow = new EnumMap<>(Row.class);
  private final List<WarmUpTime> warmUps = new ArrayList<>();
  private final List<OperationCost> costs = new ArrayList<>();
  private final PrintStream out;

  public Results(PrintStream out) {
    this.out = out;
  }

  public void add(Result result) {
    byRow.put(result.row(), result);
    out.println("  " + TableText.line(result));
  }

  /** Records how long a system was loaded before an experiment's first round. */
  public void addWarmUp(String experiment, String system, Duration time) {
    warmUps.add(new WarmUpTime(experiment, system, time.toSeconds()));
  }

  public List<WarmUpTime> warmUps() {
    return List.copyOf(warmUps);
  }

  public void addCost(OperationCost cost) {
    costs.add(cost);
  }

  public List<OperationCost> costs() {
    return List.copyOf(costs);
  }

  public boolean has(Row row) {
    return byRow.containsKey(row);
  }

  /** The rows of {@code wanted} that have no outcome yet. */
  public Set<Row> remaining(Set<Row> wanted) {
    Set<Row> remaining = EnumSet.copyOf(wanted);
    remaining.removeAll(byRow.keySet());
    return remaining;
  }

  /** In the order of the table. */
  public List<Result> all() {
    return new ArrayList<>(byRow.values());
  }

  public boolean anyFailed() {
    return byRow.values().stream().anyMatch(result -> result.verdict() == Verdict.FAILED);
  }
}
