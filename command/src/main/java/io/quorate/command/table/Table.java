package io.quorate.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table with a row for each item. A column is declared once, with its heading and the function
 * that fills it.
 *
 * <p>Widths apply only to {@link #text}. As in a format string, a width is a minimum, and a
 * negative one aligns to the left. A column grows to its longest cell.
 *
 * @param <T> the items
 */
public final class Table<T> {
  /** The width of a column that is aligned to the left, and as narrow as its cells allow. */
  public static final int LEFT = -1;

  private record Column<T>(String heading, int width, Function<T, Cell> cell) {}

  private final List<T> items;
  private final List<Column<T>> columns = new ArrayList<>();

  public Table(List<T> items) {
    this.items = List.copyOf(items);
  }

  /** Adds a column of plain text. */
  public Table<T> column(String heading, Function<T, String> text) {
    return column(heading, 0, text);
  }

  public Table<T> column(String heading, int width, Function<T, String> text) {
    return cells(heading, width, text.andThen(Cell::of));
  }

  /** Adds a column whose cells may have marks or notes. */
  public Table<T> cells(String heading, Function<T, Cell> cell) {
    return cells(heading, 0, cell);
  }

  public Table<T> cells(String heading, int width, Function<T, Cell> cell) {
    columns.add(new Column<>(heading, width, cell));
    return this;
  }

  public List<String> headings() {
    return columns.stream().map(Column::heading).toList();
  }

  public List<List<Cell>> rows() {
    return items.stream()
        .map(item -> columns.stream().map(column -> column.cell().apply(item)).toList())
        .toList();
  }

  public boolean hasUnreliableCell() {
    return rows().stream().flatMap(List::stream).anyMatch(Cell::unreliable);
  }

  /** The lines for a terminal, headings first, with {@code gap} spaces between the columns. */
  public List<String> text(int gap) {
    List<List<String>> lines = lines(cell -> (cell.unreliable() ? "~" : "") + cell.text());
    List<StringBuilder> padded = Stream.generate(StringBuilder::new).limit(lines.size()).toList();
    for (int column = 0; column < columns.size(); column++) {
      int declared = columns.get(column).width();
      int width = Math.abs(declared);
      for (List<String> line : lines) {
        width = Math.max(width, line.get(column).length());
      }
      for (int line = 0; line < lines.size(); line++) {
        String text = lines.get(line).get(column);
        String padding = " ".repeat(width - text.length());
        padded.get(line).append(declared < 0 ? text + padding : padding + text);
        padded.get(line).append(" ".repeat(gap));
      }
    }
    return padded.stream().map(line -> line.toString().stripTrailing()).toList();
  }

  /** According to RFC 4180, with a header, and with quotes only where it requires them. */
  public String csv() {
    return csv(field -> field.chars().anyMatch(one -> ",\"\r\n".indexOf(one) >= 0));
  }

  /** As {@link #csv()}, for a caller that quotes more fields. */
  public String csv(Predicate<String> needsQuotes) {
    StringBuilder csv = new StringBuilder();
    for (List<String> line : lines(Cell::text)) {
      csv.append(
          line.stream()
              .map(field -> needsQuotes.test(field) ? quoted(field) : field)
              .collect(Collectors.joining(",", "", "\r\n")));
    }
    return csv.toString();
  }

  private static String quoted(String field) {
    return '"' + field.replace("\"", "\"\"") + '"';
  }

  /** The headings, then the rows. */
  private List<List<String>> lines(Function<Cell, String> format) {
    return Stream.concat(
            Stream.of(headings()), rows().stream().map(row -> row.stream().map(format).toList()))
        .toList();
  }
}
