package io.quorate.charts.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.summary.StalenessTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tables of the page: one of results for each load, and one of residuals. */
final class ReportTables {
  /** Follows a figure with too few samples beyond it. */
  static final String FEW_MARK = "*";

  private static final List<Statistic> RESIDUAL_COLUMNS = List.of(Statistic.P50, Statistic.P99);

  private final Html html;
  private final Sweep sweep;
  private final List<Residual> residuals;

  ReportTables(Html html, Sweep sweep) {
    this.html = html;
    this.sweep = sweep;
    this.residuals = Residual.of(sweep);
  }

  void write() {
    html.element("h2", "Results");
    if (sweep.results().isEmpty()) {
      html.element("p", "There are no results.");
    }
    loads();
    new ReportTables(html, sweep.acrossZones()).loads();
    if (!residuals.isEmpty()) {
      residuals();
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
    html.open("div", "class", "wide").open("table");
    List<String> header =
        new ArrayList<>(List.of("w", "reads", "stale at once", "predicted", "residual"));
    for (Statistic statistic : StalenessTable.SHOWN) {
      header.addAll(List.of(statistic.label(), "predicted", "residual"));
    }
    html.row("th", header);
    for (Staleness measured : sweep.staleness()) {
      StalenessPrediction predicted = StalenessPrediction.of(sweep.settings(), measured.quorum());
      double beyond = measured.staleShare() - predicted.staleShare();
      List<String> cells = new ArrayList<>();
      cells.add(String.valueOf(measured.quorum()));
      cells.add(Numbers.grouped((double) measured.reads()));
      cells.add(Numbers.percent(measured.staleShare()));
      cells.add(Numbers.percent(predicted.staleShare()));
      cells.add(String.format(Locale.ROOT, "%+.1f points", 100 * beyond));
      for (Statistic statistic : StalenessTable.SHOWN) {
        double us = measured.timeToVisible().of(statistic).us();
        cells.add(
            Numbers.ms(us) + (measured.timeToVisible().isUnreliable(statistic) ? FEW_MARK : ""));
        cells.add(Numbers.ms(predicted.at(statistic)));
        cells.add(Numbers.signedMs(us - predicted.at(statistic)));
      }
      html.row("td", cells);
    }
    html.close("table").close("div");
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
            + FEW_MARK
            + " fewer than 10 samples lie beyond it (rounds: in each, on average): unreliable."
            + (predicted
                ? " Residual: measured minus predicted; beyond: what is left of it after "
                    + "subtracting the baseline without delay."
                : ""));
    html.open("div", "class", "wide").open("table");
    html.row("th", header(open, predicted));
    for (Sweep.Result result : results) {
      row(result, open, predicted);
    }
    html.close("table").close("div");
  }

  private static List<String> header(boolean open, boolean predicted) {
    List<String> header = new ArrayList<>(List.of("w", "successful", "errors"));
    header.add("per second");
    if (open) {
      header.addAll(List.of("target rate (all operations)", "reached", "sent late p99 / max"));
    }
    for (Statistic statistic : Statistic.values()) {
      header.add(statistic.label());
    }
    for (Statistic statistic : predicted ? RESIDUAL_COLUMNS : List.<Statistic>of()) {
      header.add("residual " + statistic.label());
      header.add("beyond " + statistic.label());
    }
    return header;
  }

  private void row(Sweep.Result result, boolean open, boolean predicted) {
    html.open("tr");
    html.element("td", String.valueOf(result.quorum()));
    html.element(
        "td",
        Numbers.grouped((double) result.count()) + (result.complete() ? "" : " (cut short)"),
        "class",
        result.complete() ? "" : "bad");
    html.element(
        "td", Numbers.grouped((double) result.errors()), "class", result.errors() > 0 ? "bad" : "");
    html.open("td").text(Numbers.grouped(result.perSecond()));
    Interval rate = result.perSecondInterval();
    if (rate != null) {
      html.element(
          "small", "[" + Numbers.grouped(rate.low()) + ", " + Numbers.grouped(rate.high()) + "]");
    }
    html.close("td");
    Sweep.Late late = result.late();
    if (open) {
      boolean reached = Boolean.TRUE.equals(result.rateReached());
      Double targetRate = result.targetRate();
      html.element("td", targetRate == null ? "" : Numbers.grouped(targetRate));
      html.element("td", reached ? "yes" : "NOT REACHED", "class", reached ? "" : "bad");
      html.element(
          "td", late == null ? "" : Numbers.ms(late.p99()) + " / " + Numbers.ms(late.max()));
    }
    for (Statistic statistic : Statistic.values()) {
      figure(result, statistic);
    }
    for (Statistic statistic : predicted ? RESIDUAL_COLUMNS : List.<Statistic>of()) {
      Residual residual = residual(result, statistic);
      html.element("td", residual == null ? "" : raw(residual));
      html.element("td", residual == null ? "" : beyond(residual));
    }
    html.close("tr");
  }

  /** The figure and, below it, the rounds' own; each marked if it is unreliable. */
  private void figure(Sweep.Result result, Statistic statistic) {
    Sweep.Latency latency = result.latency();
    html.open("td");
    if (latency != null && latency.has(statistic)) {
      Sweep.Figure figure = latency.of(statistic);
      Double low = figure.low();
      Double high = figure.high();
      html.text(Numbers.ms(figure.us()) + (latency.isUnreliable(statistic) ? FEW_MARK : ""));
      Interval interval = figure.interval();
      if (interval != null) {
        html.element(
            "small", "[" + Numbers.ms(interval.low()) + ", " + Numbers.ms(interval.high()) + "]");
      }
      if (low != null && high != null) {
        String mark = result.isSpreadUnreliable(statistic) ? FEW_MARK : "";
        html.element("small", Numbers.ms(low) + "–" + Numbers.ms(high) + mark);
      }
    }
    html.close("td");
  }

  private @Nullable Residual residual(Sweep.Result result, Statistic statistic) {
    if (Residual.prediction(sweep, result) == null) {
      return null;
    }
    for (Residual residual : residuals) {
      if (residual.load() == result.load()
          && residual.quorum() == result.quorum()
          && residual.statistic() == statistic) {
        return residual;
      }
    }
    return null;
  }

  private static String raw(Residual residual) {
    return Numbers.signedMs(residual.raw()) + (residual.unreliable() ? FEW_MARK : "");
  }

  private static String beyond(Residual residual) {
    Double beyond = residual.beyondBaseline();
    return beyond == null ? "" : Numbers.signedMs(beyond) + (residual.unreliable() ? FEW_MARK : "");
  }

  private void residuals() {
    html.element("h2", "Predicted, measured, and the residual between them");
    html.element(
        "p",
        "Predicted: the w-th smallest of the followers' delays, from "
            + sweep.settings().topology().predictionBasis()
            + " alone. Beyond: "
            + "measured, minus the prediction, minus the same figure of the same load without delay. "
            + "Write latency in ms; "
            + FEW_MARK
            + " fewer than 10 samples beyond."
            + Caption.leftOut(sweep.results()));
    Map<String, List<Residual>> rows = new TreeMap<>();
    for (Residual residual : residuals) {
      String row =
          EnumNames.of(residual.load()) + String.format(Locale.ROOT, "%06d", residual.quorum());
      rows.computeIfAbsent(row, added -> new ArrayList<>()).add(residual);
    }
    html.open("div", "class", "wide").open("table");
    List<String> header = new ArrayList<>(List.of("w", "load"));
    for (Statistic statistic : Statistic.PREDICTED) {
      header.add(statistic.label() + " predicted");
      header.addAll(List.of("measured", "residual", "beyond"));
    }
    html.row("th", header);
    for (List<Residual> row : rows.values()) {
      List<String> cells = new ArrayList<>();
      cells.add(String.valueOf(row.get(0).quorum()));
      cells.add(row.get(0).load() == Sweep.Load.OPEN ? "open loop" : "light, closed loop");
      for (Residual residual : row) {
        cells.add(Numbers.ms(residual.predicted()));
        cells.add(Numbers.ms(residual.measured()));
        cells.add(raw(residual));
        cells.add(beyond(residual));
      }
      html.row("td", cells);
    }
    html.close("table").close("div");
  }
}
