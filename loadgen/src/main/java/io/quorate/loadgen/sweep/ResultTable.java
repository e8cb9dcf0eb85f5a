package io.quorate.loadgen.sweep;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The results of a sweep as a table of at most {@link #WIDTH} columns, latencies in milliseconds.
 */
public final class ResultTable {
  static final int WIDTH = 100;

  private static final String ROW = "%-15s %2s %-5s%9s %9s %9s %9s %9s %8s %8s %8s";

  /** Printed under the table if a result is marked. */
  public static final String CUT_SHORT =
      "* cut short: the figures cover only a part of its requests";

  /** Printed under the table if a percentile is marked. */
  public static final String FEW =
      "~ fewer than "
          + Sweep.MIN_SAMPLES_BEYOND
          + " samples lie beyond this percentile: unreliable";

  /** Printed under the table if the rounds have figures of their own. */
  public static final String ROUNDS = "min, max: over the individual rounds";

  /** Shown if there is no latency. */
  private static final String NONE = "-";

  private ResultTable() {}

  /** The lines of the table, headings first, and what its marks mean last. */
  static List<String> lines(Sweep sweep) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            ROW,
            "load",
            "w",
            "",
            "mean ms",
            "p50 ms",
            "p90 ms",
            "p99 ms",
            "p99.9 ms",
            "max ms",
            "per sec",
            "errors"));
    for (Sweep.Result result : sweep.allResults()) {
      lines.add(row(result));
      lines.addAll(spread(result));
    }
    lines.addAll(footnotes(sweep.allResults(), lines));
    return lines;
  }

  private static List<String> footnotes(List<Sweep.Result> results, List<String> rows) {
    List<String> footnotes = new ArrayList<>();
    if (!results.stream().allMatch(Sweep.Result::complete)) {
      footnotes.add(CUT_SHORT);
    }
    if (rows.stream().anyMatch(row -> row.contains("~"))) {
      footnotes.add(FEW);
    }
    if (results.stream().anyMatch(result -> result.rounds() > 1)) {
      footnotes.add(ROUNDS);
    }
    for (Sweep.Result result : results) {
      if (Boolean.FALSE.equals(result.rateReached())) {
        footnotes.add(
            String.format(
                Locale.ROOT,
                "RATE NOT REACHED: %s: requested %.0f/s in total, %.0f/s of these completed",
                result.name(),
                result.targetRate(),
                result.perSecond()));
      }
    }
    List<Sweep.Late> late =
        results.stream().map(Sweep.Result::late).filter(Objects::nonNull).toList();
    if (!late.isEmpty()) {
      footnotes.add(
          String.format(
              Locale.ROOT,
              "the generator itself sent late by %.3f ms at p99 of its worst pass, %.3f ms at most",
              late.stream().mapToDouble(Sweep.Late::p99).max().orElseThrow() / 1e3,
              late.stream().mapToDouble(Sweep.Late::max).max().orElseThrow() / 1e3));
    }
    return footnotes;
  }

  private static String row(Sweep.Result result) {
    String delay = result.delay() == Sweep.Delay.NONE ? " no delay" : "";
    return format(
        EnumNames.of(result.load()) + delay + result.zonesSuffix() + (result.complete() ? "" : "*"),
        Integer.toString(result.quorum()),
        EnumNames.of(result.operation()),
        result.latency(),
        Sweep.Figure::us,
        1,
        String.format(Locale.ROOT, "%.0f", result.perSecond()),
        Long.toString(result.errors()));
  }

  private static List<String> spread(Sweep.Result result) {
    Sweep.Latency latency = result.latency();
    return latency == null || latency.mean().low() == null
        ? List.of()
        : List.of(
            format("", "", "min", latency, Sweep.Figure::low, result.rounds(), "", ""),
            format("", "", "max", latency, Sweep.Figure::high, result.rounds(), "", ""));
  }

  /**
   * @param rounds how many rounds share the samples beyond a percentile
   */
  private static String format(
      String load,
      String quorum,
      String operation,
      Sweep.@Nullable Latency latency,
      Function<Sweep.Figure, @Nullable Double> value,
      int rounds,
      String perSecond,
      String errors) {
    List<Object> cells = new ArrayList<>(List.of(load, quorum, operation));
    for (Statistic statistic : Statistic.REQUIRED) {
      Sweep.Figure figure = latency == null ? null : latency.of(statistic);
      boolean few =
          statistic.isPercentile()
              && figure != null
              && figure.beyond() < (long) rounds * Sweep.MIN_SAMPLES_BEYOND;
      cells.add(figure == null ? NONE : cell(value.apply(figure), few));
    }
    cells.add(perSecond);
    cells.add(errors);
    return String.format(Locale.ROOT, ROW, cells.toArray()).stripTrailing();
  }

  /** Microseconds as milliseconds, to the microsecond as long as that fits its column. */
  private static String cell(@Nullable Double micros, boolean few) {
    if (micros == null) {
      return NONE;
    }
    double millis = micros / 1_000;
    String shown = String.format(Locale.ROOT, millis < 9_999 ? "%.3f" : "%.0f", millis);
    return few ? "~" + shown : shown;
  }
}
