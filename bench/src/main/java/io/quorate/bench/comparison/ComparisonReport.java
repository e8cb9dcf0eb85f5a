package io.quorate.bench.comparison;

import io.quorate.bench.results.TableText;
import io.quorate.charts.Numbers;
import io.quorate.charts.json.Json;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a comparison, as a table and as JSON.
 *
 * @param skipped why rows are missing, such as for a tool that is not installed
 * @param problems why groups are incomplete
 */
public record ComparisonReport(
    RowSet.Legend legend, List<ComparedRow> rows, List<String> skipped, List<String> problems) {
  private static final String SCHEMA = "quorate-comparison-1";
  private static final String NONE = "-";
  private static final int RATIO_DIGITS = 3;

  /** Whether the set had nothing to measure. */
  public boolean isEmpty() {
    return rows.isEmpty() && skipped.isEmpty() && problems.isEmpty();
  }

  /** Whether all rows that were not skipped could be measured, whatever they show. */
  public boolean isComplete() {
    return problems.isEmpty() && count(RowVerdict.FAILED) == 0;
  }

  public String markdown() {
    StringBuilder text = new StringBuilder();
    if (!rows.isEmpty()) {
      text.append(TableText.markdown(table())).append('\n').append(legend.note()).append("\n\n");
    }
    skipped.forEach(reason -> text.append("Skipped: ").append(reason).append("\n\n"));
    problems.forEach(problem -> text.append("Incomplete: ").append(problem).append("\n\n"));
    return text.append(summary()).toString();
  }

  private Table<ComparedRow> table() {
    Table<ComparedRow> table = new Table<>(rows);
    for (String heading : rows.get(0).subject().labels().keySet()) {
      table.column(heading, row -> label(row, heading));
    }
    return table
        .column(legend.first(), row -> describe(row, row.first()))
        .column(legend.second(), row -> describe(row, row.second()))
        .column("ratio", row -> describe(row.ratio(), value -> Numbers.fixed(value, RATIO_DIGITS)))
        .column("verdict", row -> row.verdict().label());
  }

  private static String label(ComparedRow row, String heading) {
    return Objects.requireNonNull(row.subject().labels().get(heading));
  }

  private static String describe(ComparedRow row, Readings side) {
    if (!side.failed()) {
      return describe(row.figure(side), TableText::number);
    }
    int failed = side.failures().size();
    String causes = String.join(", ", new TreeSet<>(side.failures()));
    return failed + " of " + (failed + side.values().size()) + " failed: " + causes;
  }

  private static String describe(@Nullable Estimate estimate, DoubleFunction<String> number) {
    if (estimate == null) {
      return NONE;
    }
    String value = number.apply(estimate.value());
    Estimate.Interval bounds = estimate.interval();
    return bounds == null
        ? value
        : value + " (" + number.apply(bounds.lower()) + " to " + number.apply(bounds.upper()) + ")";
  }

  private String summary() {
    List<String> counts = new ArrayList<>(List.of("Rows: " + rows.size()));
    for (RowVerdict verdict : RowVerdict.values()) {
      if (count(verdict) > 0) {
        counts.add(verdict.label() + ": " + count(verdict));
      }
    }
    return String.join("; ", counts) + "\n";
  }

  private long count(RowVerdict verdict) {
    return rows.stream().filter(row -> row.verdict() == verdict).count();
  }

  public String json() {
    record Side(@Nullable Estimate figure, List<Double> values, List<String> failures) {
      static Side of(ComparedRow row, Readings side) {
        return new Side(row.figure(side), side.values(), side.failures());
      }
    }
    record Line(
        Map<String, String> subject,
        Side first,
        Side second,
        @Nullable Estimate ratio,
        String verdict) {}
    record Report(
        String schema,
        RowSet.Legend legend,
        List<String> skipped,
        List<String> problems,
        List<Line> rows) {}
    List<Line> lines = new ArrayList<>();
    for (ComparedRow row : rows) {
      lines.add(
          new Line(
              row.subject().labels(),
              Side.of(row, row.first()),
              Side.of(row, row.second()),
              row.ratio(),
              row.verdict().label()));
    }
    return Json.pretty(new Report(SCHEMA, legend, skipped, problems, lines));
  }
}
