package io.quorate.charts.report;

import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.List;

/** Builds HTML. Escapes every text, except what {@link #raw} adds. */
final class Html {
  /** Follows a figure with too few samples beyond it. */
  static final String FEW_MARK = "*";

  private final StringBuilder html = new StringBuilder();

  /** Opens an element; its attributes come as name, value, name, value. */
  Html open(String tag, String... attributes) {
    html.append('<').append(tag);
    for (int at = 0; at < attributes.length; at += 2) {
      html.append(' ').append(attributes[at]).append("=\"");
      html.append(escaped(attributes[at + 1])).append('"');
    }
    html.append('>');
    return this;
  }

  Html close(String tag) {
    html.append("</").append(tag).append(">\n");
    return this;
  }

  Html text(String text) {
    html.append(escaped(text));
    return this;
  }

  /** An element that contains only text. */
  Html element(String tag, String text, String... attributes) {
    return open(tag, attributes).text(text).close(tag);
  }

  /** A table that scrolls sideways if the page is too narrow. */
  Html table(Table<?> table, String... attributes) {
    open("div", "class", "wide").open("table", attributes).headings(table.headings());
    for (List<Cell> row : table.rows()) {
      open("tr");
      row.forEach(this::cell);
      close("tr");
    }
    return close("table").close("div");
  }

  /** The first row of a table. */
  Html headings(List<String> headings) {
    open("tr");
    headings.forEach(heading -> element("th", heading));
    return close("tr");
  }

  private void cell(Cell cell) {
    if (cell.bad()) {
      open("td", "class", "bad");
    } else {
      open("td");
    }
    text(cell.text() + (cell.unreliable() ? FEW_MARK : ""));
    cell.notes().forEach(note -> element("small", note));
    close("td");
  }

  /** Adds our own HTML without escaping it: a picture, or the page's style. */
  Html raw(String ours) {
    html.append(ours);
    return this;
  }

  @Override
  public String toString() {
    return html.toString();
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}
