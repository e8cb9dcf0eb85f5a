package io.quorate.charts.report;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.charts.plot.Pictures;
import io.quorate.charts.summary.Headline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/** The upper part of the page: one sentence, and one chart for each question. */
final class Overview {

  private final Html html;
  private final Sweep sweep;

  Overview(Html html, Sweep sweep) {
    this.html = html;
    this.sweep = sweep;
  }

  /** The median as a file of its own; null if there is none. */
  static @Nullable String standaloneSvg(Sweep sweep) {
    List<OverviewChart.Column> columns = latency(sweep, Statistic.P50);
    return columns.isEmpty()
        ? null
        : OverviewChart.draw("Median latency by write quorum", columns, Overview::ms, true);
  }

  void write() {
    Headline story = Headline.of(sweep);
    String warning = story.warning();
    if (warning != null) {
      html.element("p", warning, "class", "warning", "role", "alert");
    }
    if (!story.sentence().isEmpty()) {
      html.element("p", story.sentence(), "class", "sentence");
    }
    figure(
        "Median",
        "Half of the writes take less, in ms. The prediction knows only the injected delay.",
        latency(sweep, Statistic.P50),
        Overview::ms);
    figure(
        "99th percentile",
        "One write in a hundred takes longer, in ms.",
        latency(sweep, Statistic.P99),
        Overview::ms);
    figure(
        "Staleness",
        "How many reads at a random follower miss a write that has just been acknowledged.",
        staleness(),
        Numbers::percent);
    figure("Throughput", "Confirmed writes a second under load.", throughput(), Numbers::grouped);
  }

  private void figure(
      String title,
      String caption,
      List<OverviewChart.Column> columns,
      DoubleFunction<String> formatter) {
    if (columns.isEmpty()) {
      return;
    }
    html.open("figure", "class", "question").element("h2", title);
    html.raw(OverviewChart.draw(title + " by write quorum", columns, formatter, false));
    html.element("figcaption", caption).close("figure");
  }

  private static String ms(double ms) {
    return String.format(Locale.ROOT, ms < 10 ? "%.2f" : ms < 100 ? "%.1f" : "%.0f", ms);
  }

  private static List<OverviewChart.Column> latency(Sweep sweep, Statistic statistic) {
    for (Sweep.Load load : List.of(Sweep.Load.LIGHT, Sweep.Load.OPEN)) {
      List<OverviewChart.Column> columns = new ArrayList<>();
      for (Sweep.Result result : Pictures.measured(sweep, load, Sweep.Operation.WRITE)) {
        Sweep.Latency latency = result.latency();
        if (latency != null) {
          Prediction prediction = Residual.prediction(sweep, result);
          columns.add(
              new OverviewChart.Column(
                  result.quorum(),
                  Numbers.toMs(latency.of(statistic).us()),
                  prediction == null ? null : (Double) Numbers.toMs(prediction.at(statistic))));
        }
      }
      if (!columns.isEmpty()) {
        return columns;
      }
    }
    return List.of();
  }

  private List<OverviewChart.Column> staleness() {
    return sweep.staleness().stream()
        .map(
            measured ->
                new OverviewChart.Column(
                    measured.quorum(),
                    measured.staleShare(),
                    StalenessPrediction.of(sweep.settings(), measured.quorum()).staleShare()))
        .toList();
  }

  private List<OverviewChart.Column> throughput() {
    return Pictures.measured(sweep, Sweep.Load.LOADED, Sweep.Operation.WRITE).stream()
        .map(result -> new OverviewChart.Column(result.quorum(), result.perSecond(), null))
        .toList();
  }
}
