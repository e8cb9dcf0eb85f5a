package io.quorate.loadgen.monitor;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The width of the terminal, which Java does not report. */
public final class TerminalWidth {
  private static final Pattern COLUMNS = Pattern.compile("[1-9]\\d{1,3}");
  private static final int DEFAULT_COLUMNS = 80;

  private TerminalWidth() {}

  /** From the variable COLUMNS, which few shells export, or else from {@code stty}. */
  public static int columns() {
    String variable = System.getenv("COLUMNS");
    String columns =
        variable != null && COLUMNS.matcher(variable).matches() ? variable : fromStty();
    return COLUMNS.matcher(columns).matches() ? Integer.parseInt(columns) : DEFAULT_COLUMNS;
  }

  /** Empty if there is no stty, or standard input is no terminal. */
  private static String fromStty() {
    ProcessBuilder stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream out = stty.start().getInputStream()) {
      String rowsAndColumns = new String(out.readAllBytes(), StandardCharsets.US_ASCII).strip();
      return rowsAndColumns.substring(rowsAndColumns.indexOf(' ') + 1);
    } catch (IOException missing) {
      return "";
    }
  }
}
