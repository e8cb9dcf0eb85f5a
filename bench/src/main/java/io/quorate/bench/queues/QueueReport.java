package io.quorate.bench.queues;

import io.quorate.bench.results.TableText;
import io.quorate.charts.Numbers;
import io.quorate.charts.json.Json;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The cells of a comparison, as tables and as JSON. */
public final class QueueReport {
  private static final String SCHEMA = "quorate-queues-1";

  private final List<Cell> cells;
  private final List<String> problems;

  QueueReport(List<Cell> cells, List<String> problems) {
    this.cells = List.copyOf(cells);
    this.problems = List.copyOf(problems);
  }

  /** Why conditions are incomplete. */
  public List<String> problems() {
    return problems;
  }

  public String markdown() {
    StringBuilder text = new StringBuilder();
    for (Condition condition : Condition.values()) {
      List<Cell> rows =
          cells.stream().filter(cell -> cell.subject().condition() == condition).toList();
      if (!rows.isEmpty()) {
        text.append("## ").append(condition.title()).append("\n\n");
        text.append(TableText.markdown(table(rows))).append('\n');
      }
    }
    text.append(
        "Times are in milliseconds. Each is a mean, with its 95 % confidence interval.\n\n");
    for (String problem : problems) {
      text.append("Incomplete: ").append(problem).append("\n\n");
    }
    return text.append(summary()).toString();
  }

  private static Table<Cell> table(List<Cell> rows) {
    return new Table<>(rows)
        .column("load", cell -> cell.subject().load())
        .column("call", cell -> cell.subject().call().title())
        .column("client", cell -> cell.subject().client())
        .column("earliest", cell -> millis(cell.earliestMillis()))
        .column("this build", cell -> describe(cell.own()))
        .column("other", cell -> describe(cell.other()))
        .column("this ÷ other", QueueReport::ratio)
        .column("verdict", cell -> cell.verdict().label());
  }

  private static String describe(Timings timings) {
    if (timings.failed()) {
      int failed = timings.failures().size();
      String causes = String.join(", ", new TreeSet<>(timings.failures()));
      return failed + " of " + (failed + timings.millis().size()) + " failed: " + causes;
    }
    double margin = timings.margin();
    return millis(timings.mean()) + (Double.isFinite(margin) ? " ± " + millis(margin) : ", once");
  }

  private static String millis(double value) {
    return Numbers.fixed(value, value < 10 ? 1 : 0);
  }

  private static String ratio(Cell cell) {
    return cell.own().failed() || cell.other().failed()
        ? "-"
        : Numbers.fixed(cell.own().mean() / cell.other().mean(), 2);
  }

  private String summary() {
    List<String> counts = new ArrayList<>(List.of("Cells: " + cells.size()));
    for (CellVerdict verdict : CellVerdict.values()) {
      long count = cells.stream().filter(cell -> cell.verdict() == verdict).count();
      counts.add(verdict.label() + ": " + count);
    }
    return String.join("; ", counts) + "\n";
  }

  public String json() {
    record Line(
        String condition,
        String load,
        String call,
        String client,
        double earliestMillis,
        String verdict,
        Timings own,
        Timings other) {}
    record Report(String schema, List<String> problems, List<Line> cells) {}
    List<Line> lines = new ArrayList<>();
    for (Cell cell : cells) {
      Cell.Subject subject = cell.subject();
      lines.add(
          new Line(
              subject.condition().id(),
              subject.load(),
              subject.call().title(),
              subject.client(),
              cell.earliestMillis(),
              cell.verdict().label(),
              cell.own(),
              cell.other()));
    }
    return Json.pretty(new Report(SCHEMA, problems, lines));
  }
}
