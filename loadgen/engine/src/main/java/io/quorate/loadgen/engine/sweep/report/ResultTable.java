package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a sweep as a table of at most {@link #WIDTH} columns, latencies in milliseconds.
 */
public final class ResultTable {
  static final int WIDTH = 100;

  /** Printed under the table if a result is marked. */
  public static final String CUT_SHORT =
      "* cut short: the figures cover only a part of its requests";

  /** Printed under the table if the rounds have figures of their own. */
  public static final String ROUNDS = "min, max: over the individual rounds";

  private static final Cell NONE = Cell.of("-");

  /** A result has a row for all its rounds together, and may have two for their range. */
  private enum Rounds {
    ALL,
    MIN,
    MAX
  }

  private record Row(Sweep.Result result, Rounds rounds) {}

  private ResultTable() {}

  /** The lines of the table, headings first, and what its marks mean last. */
  static List<String> lines(Sweep sweep) {
    Table<Row> table =
        new Table<>(sweep.allResults().stream().flatMap(ResultTable::rows).toList())
            .column("load", -15, once(ResultTable::load))
            .column("w", 2, once(result -> Integer.toString(result.quorum())))
            .column("", -5, ResultTable::operation);
    for (Statistic statistic : Statistic.REQUIRED) {
      int width = statistic.isPercentile() ? 9 : 8;
      table.cells(statistic.label() + " ms", width, row -> latency(row, statistic));
    }
    table
        .column("per sec", 8, once(result -> Numbers.fixed(result.perSecond(), 0)))
        .column("errors", 8, once(result -> Long.toString(result.errors())));
    List<String> lines = new ArrayList<>(table.text(1));
    lines.addAll(footnotes(sweep.allResults(), table.hasUnreliableCell()));
    return lines;
  }

  private static List<String> footnotes(List<Sweep.Result> results, boolean unreliable) {
    List<String> footnotes = new ArrayList<>();
    if (!results.stream().allMatch(Sweep.Result::complete)) {
      footnotes.add(CUT_SHORT);
    }
    if (unreliable) {
      footnotes.add(Statistic.FEW);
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

  private static Stream<Row> rows(Sweep.Result result) {
    Sweep.Latency latency = result.latency();
    return latency == null || latency.mean().low() == null
        ? Stream.of(new Row(result, Rounds.ALL))
        : Stream.of(Rounds.values()).map(rounds -> new Row(result, rounds));
  }

  /** A column that is filled only in the first row of a result. */
  private static Function<Row, String> once(Function<Sweep.Result, String> text) {
    return row -> row.rounds() == Rounds.ALL ? text.apply(row.result()) : "";
  }

  private static String load(Sweep.Result result) {
    String delay = result.delay() == Sweep.Delay.NONE ? " no delay" : "";
    return EnumNames.of(result.load())
        + delay
        + result.zonesSuffix()
        + (result.complete() ? "" : "*");
  }

  private static String operation(Row row) {
    return EnumNames.of(row.rounds() == Rounds.ALL ? row.result().operation() : row.rounds());
  }

  private static Cell latency(Row row, Statistic statistic) {
    Sweep.Result result = row.result();
    Sweep.Latency latency = result.latency();
    if (latency == null) {
      return NONE;
    }
    Sweep.Figure figure = latency.of(statistic);
    return switch (row.rounds()) {
      case ALL -> ms(figure.us(), latency.isUnreliable(statistic));
      case MIN -> ms(figure.low(), result.isSpreadUnreliable(statistic));
      case MAX -> ms(figure.high(), result.isSpreadUnreliable(statistic));
    };
  }

  /** Milliseconds, to the microsecond as long as that fits the column. */
  private static Cell ms(@Nullable Double us, boolean unreliable) {
    if (us == null) {
      return NONE;
    }
    double ms = Numbers.toMs(us);
    return Cell.of(Numbers.fixed(ms, ms < 9_999 ? 3 : 0)).unreliableIf(unreliable);
  }
}
