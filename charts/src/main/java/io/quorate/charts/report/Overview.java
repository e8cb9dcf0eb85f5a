package io.quorate.charts.report;

import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.DrawingSvg;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.Pictures;
import io.quorate.charts.summary.Explanation;
import io.quorate.charts.summary.Headline;
import io.quorate.charts.summary.Overlaps;
import io.quorate.charts.summary.StalenessTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;

/** The upper part of the page: one sentence, and one chart for each question. */
final class Overview {
  private static final String THEORY = " Theory gives only the delay's part of that.";

  private final Html html;
  private final Sweep sweep;
  private final Map<String, Optional<String>> overlaps = new LinkedHashMap<>();

  Overview(Html html, Sweep sweep) {
    this.html = html;
    this.sweep = sweep;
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
    Overlaps.risingMedians(sweep).ifPresent(text -> html.element("p", text));
    html.element("p", context(), "class", "lead");
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    List<Sweep.Result> loaded = Pictures.measured(sweep, Sweep.Load.LOADED, Sweep.Operation.WRITE);
    Explanation.of(sweep).ifPresent(text -> html.element("p", text));
    html.open("div", "class", "questions");
    if (!writes.isEmpty()) {
      CostPicture cost = new CostPicture(sweep);
      figure(
          "Median, ms",
          DrawingSvg.forPage(cost.median(), "Median latency by write quorum"),
          "Half of the writes take less. " + cost.theory(),
          overlap("median", Overlaps.sentence(sweep, Statistic.P50)));
      figure(
          "Mean, ms",
          DrawingSvg.forPage(cost.mean(), "Mean latency by write quorum"),
          "The average, which a few slow writes raise.",
          overlap("mean", Overlaps.sentence(sweep, Statistic.MEAN)));
    }
    figure(
        chart("95th percentile, ms", latency(sweep, Statistic.P95), Numbers::brief),
        "One write in twenty takes longer." + THEORY + caveat(writes, Statistic.P95),
        overlap("95th percentile", Overlaps.sentence(sweep, Statistic.P95)));
    figure(
        chart("99th percentile, ms", latency(sweep, Statistic.P99), Numbers::brief),
        "One write in a hundred takes longer." + THEORY + caveat(writes, Statistic.P99),
        overlap("99th percentile", Overlaps.sentence(sweep, Statistic.P99)));
    figure(
        chart("Throughput", throughput(loaded), Numbers::grouped),
        "Confirmed writes a second under load.",
        overlap("throughput", Overlaps.ofThroughput(sweep)));
    figure(
        chart("Staleness", staleness(), Numbers::percent),
        "How many reads at a random follower miss a write that has just been acknowledged.",
        StalenessTable.caveat(sweep));
    html.close("div");
    Overlaps.ofAllPairs(overlaps)
        .ifPresent(sentence -> html.open("p").element("strong", sentence).close("p"));
  }

  /** What to say under a figure's chart. That no quorums differ is said once, after all charts. */
  private Optional<String> overlap(String figure, Optional<String> sentence) {
    overlaps.put(figure, sentence);
    return Overlaps.ofSomePairs(sentence);
  }

  private static String caveat(List<Sweep.Result> writes, Statistic statistic) {
    return writes.stream().anyMatch(result -> statistic.isUnreliableWith(result.count()))
        ? " Here these are fewer than " + Sweep.MIN_SAMPLES_BEYOND + " writes: unreliable."
        : "";
  }

  private String context() {
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    boolean intervals =
        latency(sweep, Statistic.P50).stream().anyMatch(column -> column.interval() != null);
    String pairing =
        sweep.ratios().isEmpty()
            ? ""
            : " The quorums took turns and are compared turn by turn, so they can differ although their whiskers overlap.";
    return "Injected delay: "
        + Caption.network(sweep.settings().topology())
        + "."
        + (writes.isEmpty() ? "" : " " + Caption.capitalize(Caption.load(writes.get(0))) + ".")
        + (intervals ? " Whiskers and ± show 95 % confidence intervals." + pairing : "");
  }

  private static OverviewChart chart(
      String title, List<OverviewChart.Column> columns, DoubleFunction<String> formatter) {
    return new OverviewChart(title, columns, formatter, OverviewChart.top(columns));
  }

  private void figure(OverviewChart chart, String caption, Optional<String> caveat) {
    if (!chart.columns().isEmpty()) {
      figure(chart.title(), chart.svg(), caption, caveat);
    }
  }

  private void figure(String title, String svg, String caption, Optional<String> caveat) {
    html.open("figure", "class", "question").element("h2", title).raw(svg);
    html.open("figcaption").text(caption);
    caveat.ifPresent(sentence -> html.text(" ").element("strong", sentence));
    html.close("figcaption").close("figure");
  }

  private static List<OverviewChart.Column> latency(Sweep sweep, Statistic statistic) {
    List<OverviewChart.Column> columns = new ArrayList<>();
    for (Sweep.Result result : Pictures.lightestWrites(sweep)) {
      Sweep.Latency latency = Objects.requireNonNull(result.latency());
      if (!latency.has(statistic)) {
        continue;
      }
      Sweep.Figure figure = latency.of(statistic);
      Interval interval = figure.interval();
      Prediction prediction = Residual.lowerBound(sweep, result);
      columns.add(
          new OverviewChart.Column(
              result.quorum(),
              Numbers.toMs(figure.us()),
              interval == null ? null : interval.times(1 / Numbers.US_PER_MS),
              prediction == null ? null : (Double) Numbers.toMs(prediction.at(statistic)),
              List.of()));
    }
    return columns;
  }

  private List<OverviewChart.Column> staleness() {
    return sweep.staleness().stream()
        .map(
            measured ->
                new OverviewChart.Column(
                    measured.quorum(),
                    measured.staleShare(),
                    null,
                    StalenessPrediction.of(sweep.settings(), measured.quorum()).staleShare(),
                    List.of()))
        .toList();
  }

  private static List<OverviewChart.Column> throughput(List<Sweep.Result> loaded) {
    return loaded.stream()
        .map(
            result ->
                new OverviewChart.Column(
                    result.quorum(),
                    result.perSecond(),
                    result.perSecondInterval(),
                    null,
                    List.of()))
        .toList();
  }
}
