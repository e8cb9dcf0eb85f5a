package io.quorate.command.table;

import java.util.List;

/**
 * One cell of a {@link Table}.
 *
 * @param unreliable whether too few samples lie beyond this figure; each form has its own mark
 * @param bad whether a page highlights the cell as a failure
 * @param notes small lines that a page shows below the text
 */
public record Cell(String text, boolean unreliable, boolean bad, List<String> notes) {
  public static final Cell EMPTY = of("");

  public static Cell of(String text) {
    return new Cell(text, false, false, List.of());
  }

  public Cell unreliableIf(boolean condition) {
    return new Cell(text, condition, bad, notes);
  }

  public Cell badIf(boolean condition) {
    return new Cell(text, unreliable, condition, notes);
  }

  public Cell withNotes(List<String> lines) {
    return new Cell(text, unreliable, bad, List.copyOf(lines));
  }
}
