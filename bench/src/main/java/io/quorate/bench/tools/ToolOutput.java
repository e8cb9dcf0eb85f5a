package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts values from the output of external tools. */
public final class ToolOutput {
  private static final int MAX_EXCERPT = 120;

  private ToolOutput() {}

  /**
   * The first group of the pattern's first match.
   *
   * @param tool the tool's name
   * @param what the figure is
   * @throws CommandException in one line, with what was printed instead
   */
  static String find(String tool, String what, Pattern pattern, String printed)
      throws CommandException {
    Matcher matcher = pattern.matcher(printed);
    if (!matcher.find()) {
      throw unreadable(tool, what, printed);
    }
    return matcher.group(1);
  }

  /** The error for a tool that did not print what was expected. */
  public static CommandException unreadable(String tool, String what, String printed) {
    return CommandException.failed(tool + ": no " + what + " in its output: " + excerpt(printed));
  }

  /** The beginning of what was printed, in one line. */
  public static String excerpt(String printed) {
    String line = printed.strip().replaceAll("\\s+", " ");
    if (line.isEmpty()) {
      return "nothing";
    }
    return line.length() > MAX_EXCERPT ? line.substring(0, MAX_EXCERPT) + "..." : line;
  }
}
