package io.quorate.charts.compare;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Pairs of results as text: A, B and the ratio under each other. */
final class ComparisonTable {
  private enum Side {
    A,
    B,
    RATIO
  }

  private record Row(Comparison.Pair pair, Side side) {
    Sweep.Result result() {
      return side == Side.A ? pair.a() : pair.b();
    }
  }

  private ComparisonTable() {}

  static List<String> lines(List<Comparison.Pair> pairs) {
    List<Row> rows = new ArrayList<>();
    for (Comparison.Pair pair : pairs) {
      for (Side side : Side.values()) {
        rows.add(new Row(pair, side));
      }
    }
    Table<Row> table =
        new Table<>(rows)
            .column("load", -6, once(result -> EnumNames.of(result.load())))
            .column("w", 3, once(result -> String.valueOf(result.quorum())))
            .column("", -5, once(result -> EnumNames.of(result.operation())))
            .column("delay", -8, ComparisonTable::conditions)
            .column("", 3, row -> row.side() == Side.RATIO ? "B/A" : row.side().name());
    for (Statistic statistic : Statistic.REQUIRED) {
      table.column(statistic.label() + " ms", 9, row -> latency(row, statistic));
    }
    List<String> lines = new ArrayList<>(table.column("/s", 9, ComparisonTable::rate).text(1));
    lines.add("light, loaded: closed loop, from sending; open: open loop, from the intended start");
    for (Comparison.Pair pair : pairs) {
      if (!pair.isJudged()) {
        lines.add("not judged, connections or target rates differ: " + pair.a().name());
      }
    }
    if (pairs.stream().anyMatch(pair -> isAnyFew(pair.a()) || isAnyFew(pair.b()))) {
      lines.add("* fewer than 10 samples lie beyond it: unreliable");
    }
    return lines;
  }

  private static boolean isAnyFew(Sweep.Result result) {
    return Statistic.REQUIRED.stream().anyMatch(statistic -> isFew(result, statistic));
  }

  private static boolean isFew(Sweep.Result result, Statistic statistic) {
    Sweep.Latency latency = result.latency();
    return latency != null && latency.isUnreliable(statistic);
  }

  /** A column that is filled only in the first row of a pair. */
  private static Function<Row, String> once(Function<Sweep.Result, String> text) {
    return row -> row.side() == Side.A ? text.apply(row.result()) : "";
  }

  private static String conditions(Row row) {
    return switch (row.side()) {
      case A -> EnumNames.of(row.result().delay());
      case B -> row.result().zonesSuffix().strip();
      case RATIO -> "";
    };
  }

  private static String latency(Row row, Statistic statistic) {
    Comparison.Pair pair = row.pair();
    if (row.side() == Side.RATIO) {
      boolean few = isFew(pair.a(), statistic) || isFew(pair.b(), statistic);
      return ratio(pair.ratio(statistic)) + (few ? "*" : "");
    }
    Sweep.Latency latency = row.result().latency();
    return latency == null
        ? "-"
        : Numbers.ms(latency.of(statistic).us()) + (latency.isUnreliable(statistic) ? "*" : "");
  }

  private static String rate(Row row) {
    return row.side() == Side.RATIO
        ? ratio(row.pair().throughputRatio())
        : Numbers.fixed(row.result().perSecond(), 0);
  }

  private static String ratio(double ratio) {
    return Double.isNaN(ratio) ? "-" : Numbers.fixed(ratio, 2);
  }
}
