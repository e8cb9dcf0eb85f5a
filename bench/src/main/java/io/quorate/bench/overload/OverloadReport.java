package io.quorate.bench.overload;

import io.quorate.bench.results.TableText;
import io.quorate.bench.results.Verdict;
import io.quorate.bench.tools.Samples;
import io.quorate.command.table.Table;
import java.util.List;
import java.util.stream.Collectors;

/** The Markdown of a run, for {@code overload.md} and the performance page. */
public final class OverloadReport {

  /** The share of its peak rate that Quorate should keep at any load. */
  private static final double TARGET_SHARE = 0.8;

  private OverloadReport() {}

  /** Whether every round has a curve of each system in each scenario. */
  public static boolean isComplete(OverloadRun run) {
    return run.curves().size() == run.rounds() * Scenario.values().length * Store.values().length;
  }

  public static String markdown(OverloadRun run) {
    String problems =
        run.problems().stream()
            .map(problem -> "- Failed: " + problem + "\n")
            .collect(Collectors.joining());
    List<CurveRounds> rows = CurveRounds.of(run);
    return rates(rows, run.rounds()) + "\n" + recovery(rows) + "\n" + conditions(run) + problems;
  }

  private static Table<CurveRounds> table(List<CurveRounds> rows) {
    return new Table<>(rows)
        .column("limit", CurveRounds::scenario)
        .column("system", CurveRounds::system);
  }

  private static String rates(List<CurveRounds> rows, int rounds) {
    Table<CurveRounds> table =
        table(rows).column("capacity", row -> rate(row.samples(LoadCurve::capacity)));
    for (int at = 0; at < Overload.FACTORS.size(); at++) {
      int step = at;
      table =
          table.column(
              "served at " + Overload.FACTORS.get(step) + " ×", row -> rate(row.served(step)));
    }
    return TableText.markdown(
        table
            .column("lowest share of the peak, by round", OverloadReport::shares)
            .column("all above " + TARGET_SHARE, row -> verdict(row, rounds).label()));
  }

  private static String shares(CurveRounds row) {
    return row.samples(LoadCurve::lowestShare).values().stream()
        .map(TableText::number)
        .collect(Collectors.joining(", "));
  }

  private static Verdict verdict(CurveRounds row, int rounds) {
    if (row.curves().size() < rounds) {
      return Verdict.FAILED;
    }
    if (!row.system().equals(Store.QUORATE.title())) {
      return Verdict.REPORTED;
    }
    return row.samples(LoadCurve::lowestShare).min() > TARGET_SHARE ? Verdict.MET : Verdict.NOT_MET;
  }

  private static String recovery(List<CurveRounds> rows) {
    return TableText.markdown(
        table(rows)
            .column("latency before", row -> millis(row.samples(LoadCurve::beforeMillis)))
            .column("5 s after", row -> bound(row) + millis(row.samples(LoadCurve::afterMillis)))
            .column("after / before", row -> bound(row) + slowdown(row))
            .column("recovered", OverloadReport::recovered)
            .column("leader", OverloadReport::leader));
  }

  private static String slowdown(CurveRounds row) {
    return TableText.number(
        row.samples(curve -> curve.afterMillis() / curve.beforeMillis()).median());
  }

  /** Marks a median that depends on a round in which the system had not recovered at the end. */
  private static String bound(CurveRounds row) {
    return 2 * row.count(LoadCurve::isStalled) >= row.curves().size() ? "at least " : "";
  }

  private static String recovered(CurveRounds row) {
    return "in " + row.count(curve -> !curve.isStalled()) + " of " + row.curves().size();
  }

  private static String leader(CurveRounds row) {
    long changes = row.count(curve -> !curve.leaderStayed());
    return changes == 0 ? "stayed" : "changed in " + changes + " of " + row.curves().size();
  }

  private static String conditions(OverloadRun run) {
    return "- Run: `"
        + run.command()
        + "` at commit `"
        + run.commit()
        + "`, "
        + run.date()
        + ". Rounds: "
        + run.rounds()
        + ". Each rate was offered for "
        + run.stepSeconds()
        + " s per round. Each rate, latency and ratio of latencies is the median of the rounds.\n- Machine: "
        + run.machine().described()
        + ". etcd: "
        + run.etcd()
        + ".\n";
  }

  private static String rate(Samples perSecond) {
    return TableText.number(perSecond.median()) + "/s";
  }

  private static String millis(Samples millis) {
    return TableText.number(millis.median()) + " ms";
  }
}
