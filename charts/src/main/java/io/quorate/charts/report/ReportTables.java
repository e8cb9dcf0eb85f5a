package io.quorate.charts.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.Residuals;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.summary.StalenessTable;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tables of the page: one of results for each load, and one of residuals. */
final class ReportTables {
  private static final List<Statistic> RESIDUAL_COLUMNS = List.of(Statistic.P50, Statistic.P99);

  private final Html html;
  private final Sweep sweep;

  ReportTables(Html html, Sweep sweep) {
    this.html = html;
    this.sweep = sweep;
  }

  void write() {
    html.element("h2", "Results");
    if (sweep.results().isEmpty()) {
      html.element("p", "There are no results.");
    }
    loads();
    new ReportTables(html, sweep.acrossZones()).loads();
    List<Residuals> residuals = Residuals.of(sweep);
    if (!residuals.isEmpty()) {
      residuals(residuals);
    }
    if (!sweep.staleness().isEmpty()) {
      staleness();
    }
  }

  private void loads() {
    for (Sweep.Load load : Sweep.Load.values()) {
      for (Sweep.Operation operation : Sweep.Operation.values()) {
        for (Sweep.Delay delay : Sweep.Delay.values()) {
          List<Sweep.Result> results = sweep.of(load, delay, operation);
          if (!results.isEmpty()) {
            results(results);
          }
        }
      }
    }
  }

  private void staleness() {
    html.element("h2", "How stale a follower is");
    html.element(
        "p",
        "Reads at a random follower right after a write is acknowledged: the share that miss"
            + " the write, and the time until it is visible; ms. Predicted from "
            + sweep.settings().topology().predictionBasis()
            + " alone.");
    Function<Staleness, StalenessPrediction> predicted =
        row -> StalenessPrediction.of(sweep.settings(), row.quorum());
    Table<Staleness> table =
        new Table<>(sweep.staleness())
            .column("w", row -> String.valueOf(row.quorum()))
            .column("reads", row -> Numbers.grouped((double) row.reads()))
            .column("stale at once", row -> Numbers.percent(row.staleShare()))
            .column("predicted", row -> Numbers.percent(predicted.apply(row).staleShare()))
            .column(
                "residual", row -> points(row.staleShare() - predicted.apply(row).staleShare()));
    for (Statistic statistic : StalenessTable.SHOWN) {
      Function<Staleness, Double> measured = row -> row.timeToVisible().of(statistic).us();
      Function<Staleness, Double> expected = row -> predicted.apply(row).at(statistic);
      table
          .cells(statistic.label(), row -> row.timeToVisible().cell(statistic))
          .column("predicted", row -> Numbers.ms(expected.apply(row)))
          .column("residual", row -> Numbers.signedMs(measured.apply(row) - expected.apply(row)));
    }
    html.table(table);
  }

  private static String points(double share) {
    return String.format(Locale.ROOT, "%+.1f points", 100 * share);
  }

  private void results(List<Sweep.Result> results) {
    Sweep.Result first = results.get(0);
    boolean open = first.mode() == Sweep.Mode.OPEN;
    boolean predicted = results.stream().anyMatch(one -> Residual.prediction(sweep, one) != null);
    html.element(
        "h3",
        Caption.capitalize(EnumNames.of(first.operation()))
            + "s, "
            + Caption.load(first)
            + (first.zones() == null ? "" : ", with" + first.zonesSuffix())
            + (first.delay() == Sweep.Delay.NONE ? ", without delay (the baseline)" : ""));
    html.element(
        "p",
        "Latency in ms, "
            + (open ? "from the intended start" : "from sending")
            + " to the response; below each, its 95 % confidence interval in brackets, and the range of the rounds if there are several. "
            + Html.FEW_MARK
            + " fewer than 10 samples lie beyond it (rounds: in each, on average): unreliable."
            + (predicted
                ? " Residual: measured minus predicted; beyond: what is left of it after "
                    + "subtracting the baseline without delay."
                : ""));
    Table<Residuals> table =
        new Table<>(results.stream().map(result -> Residuals.of(sweep, result)).toList())
            .column("w", row -> String.valueOf(row.result().quorum()))
            .cells("successful", row -> successful(row.result()))
            .cells("errors", row -> errors(row.result().errors()))
            .cells("per second", row -> rate(row.result()));
    if (open) {
      table
          .column("target rate (all operations)", row -> targetRate(row.result().targetRate()))
          .cells("reached", row -> reached(Boolean.TRUE.equals(row.result().rateReached())))
          .column("sent late p99 / max", row -> late(row.result().late()));
    }
    for (Statistic statistic : Statistic.values()) {
      table.cells(statistic.label(), row -> figure(row.result(), statistic));
    }
    for (Statistic statistic : predicted ? RESIDUAL_COLUMNS : List.<Statistic>of()) {
      table
          .cells("residual " + statistic.label(), signed(statistic, Residual::raw))
          .cells("beyond " + statistic.label(), signed(statistic, Residual::beyondBaseline));
    }
    html.table(table);
  }

  private static Cell successful(Sweep.Result result) {
    String count = Numbers.grouped((double) result.count());
    return result.complete() ? Cell.of(count) : Cell.of(count + " (cut short)").badIf(true);
  }

  private static Cell errors(long count) {
    return Cell.of(Numbers.grouped((double) count)).badIf(count > 0);
  }

  private static Cell rate(Sweep.Result result) {
    return Cell.of(Numbers.grouped(result.perSecond()))
        .withNotes(bracketed(result.perSecondInterval(), Numbers::grouped));
  }

  private static String targetRate(@Nullable Double rate) {
    return rate == null ? "" : Numbers.grouped(rate);
  }

  private static Cell reached(boolean reached) {
    return Cell.of(reached ? "yes" : "NOT REACHED").badIf(!reached);
  }

  private static String late(Sweep.@Nullable Late late) {
    return late == null ? "" : Numbers.ms(late.p99()) + " / " + Numbers.ms(late.max());
  }

  /** The figure and, below it, the rounds' own; each marked if it is unreliable. */
  private static Cell figure(Sweep.Result result, Statistic statistic) {
    Sweep.Latency latency = result.latency();
    if (latency == null || !latency.has(statistic)) {
      return Cell.EMPTY;
    }
    Sweep.Figure figure = latency.of(statistic);
    List<String> notes = new ArrayList<>(bracketed(figure.interval(), Numbers::ms));
    Double low = figure.low();
    Double high = figure.high();
    if (low != null && high != null) {
      String mark = result.isSpreadUnreliable(statistic) ? Html.FEW_MARK : "";
      notes.add(Numbers.ms(low) + "–" + Numbers.ms(high) + mark);
    }
    return latency.cell(statistic).withNotes(notes);
  }

  private static List<String> bracketed(
      @Nullable Interval interval, DoubleFunction<String> format) {
    return interval == null
        ? List.of()
        : List.of("[" + format.apply(interval.low()) + ", " + format.apply(interval.high()) + "]");
  }

  /** A column of residuals, empty where a row has none. */
  private static Function<Residuals, Cell> signed(
      Statistic statistic, Function<Residual, @Nullable Double> value) {
    return row -> {
      Residual residual = row.at(statistic).orElse(null);
      Double us = residual == null ? null : value.apply(residual);
      return residual == null || us == null
          ? Cell.EMPTY
          : Cell.of(Numbers.signedMs(us)).unreliableIf(residual.unreliable());
    };
  }

  private void residuals(List<Residuals> rows) {
    html.element("h2", "Predicted, measured, and the residual between them");
    html.element(
        "p",
        "Predicted: the w-th smallest of the followers' delays, from "
            + sweep.settings().topology().predictionBasis()
            + " alone. Beyond: "
            + "measured, minus the prediction, minus the same figure of the same load without delay. "
            + "Write latency in ms; "
            + Html.FEW_MARK
            + " fewer than 10 samples beyond."
            + Caption.leftOut(sweep.results()));
    Table<Residuals> table =
        new Table<>(rows)
            .column("w", row -> String.valueOf(row.result().quorum()))
            .column(
                "load",
                row -> row.result().load() == Sweep.Load.OPEN ? "open loop" : "light, closed loop");
    for (Statistic statistic : Statistic.PREDICTED) {
      Function<Residuals, Residual> at = row -> row.at(statistic).orElseThrow();
      table
          .column(statistic.label() + " predicted", row -> Numbers.ms(at.apply(row).predicted()))
          .column("measured", row -> Numbers.ms(at.apply(row).measured()))
          .cells("residual", signed(statistic, Residual::raw))
          .cells("beyond", signed(statistic, Residual::beyondBaseline));
    }
    html.table(table);
  }
}
