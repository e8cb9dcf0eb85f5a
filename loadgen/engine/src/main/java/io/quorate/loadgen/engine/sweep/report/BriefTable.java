package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Mismatches;
import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.Pictures;
import io.quorate.charts.summary.Rest;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The one table on a terminal: a row for each quorum, and as many columns as fit. */
final class BriefTable {
  private static final int GAP = 2;
  private static final String NONE = "-";

  /** In the order in which a narrow terminal loses the columns. */
  private enum Priority {
    LOW,
    MEDIUM,
    HIGH
  }

  /**
   * @param note explains the heading below the table; may be empty
   * @param cells by quorum
   */
  private record Column(
      String heading, String note, Priority priority, Map<Integer, String> cells) {}

  private final Sweep sweep;
  private final List<Column> columns = new ArrayList<>();

  private BriefTable(Sweep sweep) {
    this.sweep = sweep;
  }

  /**
   * A title, the rows and their notes; only the rows are fitted to the width. Empty if no request
   * succeeded.
   */
  static List<String> lines(Sweep sweep, int width) {
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    List<Sweep.Result> reads = Pictures.lightest(sweep, Sweep.Operation.READ);
    List<Sweep.Result> results = writes.isEmpty() ? reads : writes;
    if (results.isEmpty()) {
      return List.of();
    }
    BriefTable table = new BriefTable(sweep);
    table.addLatencies(results);
    table.addRequested(writes.isEmpty() ? List.of() : reads);
    table.addThroughput(results.get(0));
    table.addMismatches();
    return table.format(results, width);
  }

  private void addLatencies(List<Sweep.Result> results) {
    add("w", "", Priority.HIGH, cells(results, result -> String.valueOf(result.quorum())));
    add("mean", "", Priority.HIGH, latencies(results, Statistic.MEAN));
    addDelay(results);
    add("p50", "", Priority.HIGH, latencies(results, Statistic.P50));
    add("p95", "", Priority.HIGH, latencies(results, Statistic.P95));
    add("p99", "", Priority.LOW, latencies(results, Statistic.P99));
  }

  private void addDelay(List<Sweep.Result> results) {
    if (results.get(0).operation() == Sweep.Operation.WRITE) {
      String basis = sweep.settings().topology().predictionBasis();
      String note = "the part of the mean that theory attributes to " + basis + ". ";
      add("delay", note + Rest.of(sweep).sentence(), Priority.LOW, cells(results, this::meanDelay));
    }
  }

  /** Adds what only some sweeps measure. */
  private void addRequested(List<Sweep.Result> reads) {
    add("read p50", "", Priority.MEDIUM, latencies(reads, Statistic.P50));
    add(
        "zones=2 p50",
        "",
        Priority.MEDIUM,
        latencies(Pictures.lightestWrites(sweep.acrossZones()), Statistic.P50));
    add(
        "stale",
        "reads at a follower that miss the write just before",
        Priority.MEDIUM,
        cells(sweep.staleness(), Staleness::quorum, each -> Numbers.percent(each.staleShare())));
  }

  private void addThroughput(Sweep.Result lightest) {
    boolean light = lightest.load() == Sweep.Load.LIGHT;
    List<Sweep.Result> results =
        Pictures.measured(sweep, light ? Sweep.Load.LOADED : lightest.load(), lightest.operation());
    add(
        EnumNames.of(lightest.operation()) + "s/s",
        light
            ? "under load, with " + Numbers.count(sweep.settings().connections(), "connection")
            : "",
        Priority.MEDIUM,
        cells(results, BriefTable::rate));
    add(
        "+/-",
        "the throughput's 95 % confidence interval",
        Priority.MEDIUM,
        cells(results, BriefTable::margin));
  }

  private void addMismatches() {
    if (!Mismatches.areAllZero(sweep.mismatches())) {
      add(
          "mismatches",
          "keys that differ from the leader, summed over the followers, right after the writes -> after settling",
          Priority.MEDIUM,
          cells(sweep.mismatches(), Mismatches::quorum, BriefTable::mismatches));
    }
  }

  private void add(String heading, String note, Priority priority, Map<Integer, String> cells) {
    if (!cells.values().stream().allMatch(NONE::equals)) {
      columns.add(new Column(heading, note, priority, cells));
    }
  }

  /** The headings and rows, after removing the least important columns, from the right. */
  private List<String> fit(List<Sweep.Result> results, int width) {
    while (columns.size() > 2 && text(results).get(0).length() > width) {
      columns.remove(
          columns.stream()
              .min(
                  Comparator.comparing(Column::priority)
                      .thenComparingInt(each -> -columns.indexOf(each)))
              .orElseThrow());
    }
    return text(results);
  }

  private List<String> text(List<Sweep.Result> results) {
    Table<Sweep.Result> table = new Table<>(results);
    for (Column column : columns) {
      table.column(column.heading(), result -> column.cells().getOrDefault(result.quorum(), NONE));
    }
    return table.text(GAP);
  }

  private List<String> format(List<Sweep.Result> results, int width) {
    Sweep.Result first = results.get(0);
    List<String> lines = new ArrayList<>();
    lines.add(EnumNames.of(first.operation()) + " latency in ms, " + Caption.load(first));
    lines.add("injected delay " + Caption.network(sweep.settings().topology()));
    lines.add("");
    lines.addAll(fit(results, width));
    lines.add("");
    if (lines.stream().anyMatch(line -> line.contains("~"))) {
      lines.add(Statistic.FEW);
    }
    columns.stream()
        .filter(column -> !column.note().isEmpty())
        .forEach(column -> lines.add(column.heading() + ": " + column.note()));
    if (Mismatches.areAllZero(sweep.mismatches())) {
      lines.add("mismatches: none at any w, neither right after the writes nor after settling");
    }
    return lines;
  }

  private static Map<Integer, String> cells(
      List<Sweep.Result> results, Function<Sweep.Result, String> text) {
    return cells(results, Sweep.Result::quorum, text);
  }

  private static <T> Map<Integer, String> cells(
      List<T> rows, Function<T, Integer> quorum, Function<T, String> text) {
    return rows.stream().collect(Collectors.toMap(quorum, text));
  }

  private static Map<Integer, String> latencies(List<Sweep.Result> results, Statistic statistic) {
    return cells(
        results,
        result -> {
          Sweep.Latency latency = Objects.requireNonNull(result.latency());
          return (latency.isUnreliable(statistic) ? "~" : "")
              + Numbers.briefMs(latency.of(statistic).us());
        });
  }

  private String meanDelay(Sweep.Result result) {
    Prediction prediction = Residual.lowerBound(sweep, result);
    return prediction == null ? NONE : Numbers.briefMs(prediction.at(Statistic.MEAN));
  }

  private static String rate(Sweep.Result result) {
    return result.perSecond() < 100
        ? Numbers.brief(result.perSecond())
        : Numbers.grouped(result.perSecond());
  }

  private static String margin(Sweep.Result result) {
    Interval interval = result.perSecondInterval();
    return interval == null || result.count() == 0
        ? NONE
        : Numbers.percent(interval.high() / result.perSecond() - 1);
  }

  private static String mismatches(Mismatches quorum) {
    return sum(quorum, Mismatches.Follower::afterWrites)
        + " -> "
        + sum(quorum, Mismatches.Follower::afterSettling);
  }

  /** A question mark if any follower could not be read. */
  private static String sum(
      Mismatches quorum, Function<Mismatches.Follower, @Nullable Integer> count) {
    int sum = 0;
    for (Mismatches.Follower follower : quorum.followers()) {
      Integer keys = count.apply(follower);
      if (keys == null) {
        return "?";
      }
      sum += keys;
    }
    return String.valueOf(sum);
  }
}
