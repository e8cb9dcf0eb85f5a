package io.quorate.bench.overload;

import io.quorate.bench.results.TableText;
import io.quorate.bench.results.Verdict;
import io.quorate.command.table.Table;
import java.util.List;
import java.util.stream.Collectors;

/** The Markdown of a run, for {@code overload.md} and the performance page. */
public final class OverloadReport {

  /** The share of its peak rate that Quorate should keep at any load. */
  private static final double TARGET_SHARE = 0.8;

  private OverloadReport() {}

  /** Whether the run has a curve of each system in each scenario. */
  public static boolean isComplete(OverloadRun run) {
    return run.curves().size() == Scenario.values().length * Store.values().length;
  }

  public static String markdown(OverloadRun run) {
    String problems =
        run.problems().stream()
            .map(problem -> "- Failed: " + problem + "\n")
            .collect(Collectors.joining());
    return rates(run.curves()) + "\n" + recovery(run.curves()) + "\n" + conditions(run) + problems;
  }

  private static Table<LoadCurve> table(List<LoadCurve> curves) {
    return new Table<>(curves)
        .column("limit", LoadCurve::scenario)
        .column("system", LoadCurve::system);
  }

  private static String rates(List<LoadCurve> curves) {
    Table<LoadCurve> table = table(curves).column("capacity", curve -> rate(curve.capacity()));
    for (int at = 0; at < Overload.FACTORS.size(); at++) {
      int step = at;
      table =
          table.column(
              "served at " + Overload.FACTORS.get(step) + " ×",
              curve -> rate(curve.steps().get(step).served()));
    }
    return TableText.markdown(
        table
            .column("lowest share of the peak", curve -> TableText.number(curve.lowestShare()))
            .column("above " + TARGET_SHARE, curve -> verdict(curve).label()));
  }

  private static Verdict verdict(LoadCurve curve) {
    if (!curve.system().equals(Store.QUORATE.title())) {
      return Verdict.REPORTED;
    }
    return curve.lowestShare() > TARGET_SHARE ? Verdict.MET : Verdict.NOT_MET;
  }

  private static String recovery(List<LoadCurve> curves) {
    return TableText.markdown(
        table(curves)
            .column("latency before", curve -> millis(curve.beforeMillis()))
            .column("5 s after", curve -> bound(curve) + millis(curve.afterMillis()))
            .column(
                "after / before",
                curve ->
                    bound(curve) + TableText.number(curve.afterMillis() / curve.beforeMillis()))
            .column("leader", curve -> curve.leaderStayed() ? "stayed" : "changed"));
  }

  /** Marks the figures of a system that had not recovered when the measurement ended. */
  private static String bound(LoadCurve curve) {
    return curve.afterMillis() >= (double) Overload.PROBE_LIMIT.toMillis() ? "at least " : "";
  }

  private static String conditions(OverloadRun run) {
    return "- Run: `"
        + run.command()
        + "` at commit `"
        + run.commit()
        + "`, "
        + run.date()
        + ". Each rate was offered once, for "
        + run.stepSeconds()
        + " s.\n- Machine: "
        + run.machine().described()
        + ". etcd: "
        + run.etcd()
        + ".\n";
  }

  private static String rate(double perSecond) {
    return TableText.number(perSecond) + "/s";
  }

  private static String millis(double millis) {
    return TableText.number(millis) + " ms";
  }
}
