package io.quorate.charts.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.Residuals;
import io.quorate.command.table.Table;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sweep as one table according to RFC 4180: a header, then one line for each result. The
 * columns are described in {@code charts/README.md}.
 *
 * <p>A number is an integer, or has six decimals. In languages with a decimal comma, spreadsheets
 * read a point before three decimals as a thousands separator, and one before two as a date.
 */
final class SummaryCsv {
  private static final int DECIMALS = 6;

  private final Table<Residuals> table;

  private SummaryCsv(Sweep sweep) {
    table = new Table<>(sweep.results().stream().map(one -> Residuals.of(sweep, one)).toList());
  }

  static String of(Sweep sweep) {
    return new SummaryCsv(sweep).csv();
  }

  private String csv() {
    text("load", result -> EnumNames.of(result.load()));
    text("mode", result -> EnumNames.of(result.mode()));
    text("connections", Sweep.Result::connections);
    text("rate_asked", result -> exact(result.targetRate()));
    text("lag", result -> EnumNames.of(result.delay()));
    text("quorum", Sweep.Result::quorum);
    text("operation", result -> EnumNames.of(result.operation()));
    text("count", Sweep.Result::count);
    text("errors", Sweep.Result::errors);
    text("seconds", result -> exact(result.seconds()));
    text("per_second", result -> Math.round(result.perSecond()));
    text("rate_reached", result -> Objects.toString(result.rateReached(), ""));
    rounded("late_p99_us", row -> Optional.ofNullable(row.result().late()), Sweep.Late::p99);
    rounded("late_max_us", row -> Optional.ofNullable(row.result().late()), Sweep.Late::max);
    Statistic.REQUIRED.forEach(this::figureColumns);
    Statistic.PREDICTED.forEach(this::residualColumns);
    text("rounds", Sweep.Result::rounds);
    text("complete", Sweep.Result::complete);
    text("histogram_file", Sweep.Result::histogramFile);
    text("hlog_tag", Sweep.Result::hlogTag);
    text("blocks", Sweep.Result::blocks);
    intervalColumns("per_second", "", row -> Optional.ofNullable(row.result().perSecondInterval()));
    Statistic.PREDICTED.forEach(this::intervalColumns);
    // Last, because programs may read the other columns by position.
    figureColumns(Statistic.P95);
    intervalColumns(Statistic.P95);
    return table.csv();
  }

  private void figureColumns(Statistic statistic) {
    String name = EnumNames.of(statistic);
    Function<Residuals, Optional<Sweep.Figure>> figure = row -> figure(row, statistic);
    rounded(name + "_us", figure, Sweep.Figure::us);
    rounded(name + "_beyond", figure, one -> (double) one.beyond());
    rounded(name + "_low_us", figure, Sweep.Figure::low);
    rounded(name + "_high_us", figure, Sweep.Figure::high);
  }

  private void residualColumns(Statistic statistic) {
    String name = EnumNames.of(statistic);
    rounded(name + "_predicted_us", row -> row.at(statistic), Residual::predicted);
    rounded(name + "_residual_us", row -> row.at(statistic), Residual::raw);
    rounded(name + "_beyond_baseline_us", row -> row.at(statistic), Residual::beyondBaseline);
  }

  private void intervalColumns(Statistic statistic) {
    intervalColumns(
        EnumNames.of(statistic), "_us", row -> figure(row, statistic).map(Sweep.Figure::interval));
  }

  private void intervalColumns(
      String name, String unit, Function<Residuals, Optional<Interval>> interval) {
    rounded(name + "_interval_low" + unit, interval, Interval::low);
    rounded(name + "_interval_high" + unit, interval, Interval::high);
  }

  private static Optional<Sweep.Figure> figure(Residuals row, Statistic statistic) {
    return Optional.ofNullable(row.result().latency())
        .filter(latency -> latency.has(statistic))
        .map(latency -> latency.of(statistic));
  }

  private void text(String name, Function<Sweep.Result, Object> value) {
    table.column(name, row -> value.apply(row.result()).toString());
  }

  /** A column of integers, empty where a result lacks the part or the part lacks the number. */
  private <P> void rounded(
      String name, Function<Residuals, Optional<P>> part, Function<P, @Nullable Double> number) {
    table.column(
        name,
        row -> part.apply(row).map(number).map(one -> Long.toString(Math.round(one))).orElse(""));
  }

  /** Exact to a millionth: 2 as {@code 2}, 2.5 as {@code 2.500000}. */
  private static String exact(@Nullable Double number) {
    if (number == null) {
      return "";
    }
    return number == Math.rint(number) ? Numbers.plain(number) : Numbers.fixed(number, DECIMALS);
  }
}
