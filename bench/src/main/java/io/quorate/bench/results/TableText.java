package io.quorate.bench.results;

import io.quorate.bench.tools.Samples;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a result as text. */
public final class TableText {
  private static final int FEW_DIGITS_FROM = 100;
  private static final int SOME_DIGITS_FROM = 10;
  private static final String NONE = "-";

  private TableText() {}

  /** One line for the terminal while the bench runs. */
  public static String line(Result result) {
    return result.figure() == null
        ? plain(result.row().title()) + ": " + result.verdict().label() + ": " + result.measured()
        : String.format(
            Locale.ROOT,
            "%s: %s (%s), least %s, aim %s: %s; %s",
            plain(result.row().title()),
            figure(result),
            spread(result),
            required(result.row()),
            aim(result.row()),
            result.verdict().label(),
            result.measured());
  }

  private static String plain(String markdown) {
    return markdown.replace("`", "");
  }

  /** The median, with its unit. */
  public static String figure(Result result) {
    Samples figure = result.figure();
    return figure == null ? NONE : withUnit(result.row(), figure.median());
  }

  /** The range from the minimum to the maximum of the rounds. */
  public static String spread(Result result) {
    Samples figure = result.figure();
    return figure == null || figure.values().size() == 1
        ? NONE
        : number(figure.min()) + " to " + number(figure.max());
  }

  /** The bound that the row must reach. */
  public static String required(Row row) {
    Target target = row.target();
    return target == null ? NONE : bound(row, target, target.required());
  }

  /** The bound that the row should reach. */
  public static String aim(Row row) {
    Target target = row.target();
    return target == null ? NONE : bound(row, target, target.aim());
  }

  private static String bound(Row row, Target target, double value) {
    return switch (target.better()) {
      case HIGHER -> "≥ " + withUnit(row, value);
      case LOWER -> "≤ " + withUnit(row, value);
    };
  }

  private static String withUnit(Row row, double value) {
    return row.unit().isEmpty() ? number(value) : number(value) + " " + row.unit();
  }

  /** With at least three digits, which a ratio near its bound needs. */
  public static String number(double value) {
    double size = Math.abs(value);
    String format =
        size >= FEW_DIGITS_FROM
            ? "%,.0f"
            : size >= SOME_DIGITS_FROM ? "%.1f" : size >= 1 ? "%.2f" : "%.3f";
    return String.format(Locale.ROOT, format, value);
  }

  public static String markdown(Table<?> table) {
    StringBuilder text = new StringBuilder(markdownRow(table.headings().stream()));
    text.append("|---".repeat(table.headings().size())).append("|\n");
    table.rows().forEach(row -> text.append(markdownRow(row.stream().map(Cell::text))));
    return text.toString();
  }

  private static String markdownRow(Stream<String> cells) {
    return cells
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
