package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.util.regex.Pattern;

/**
 * The table that {@code strace -c} prints. Each figure ends in the same column as its heading, and
 * any of them may be missing:
 *
 * <pre>
 *   % time     seconds  usecs/call     calls    errors syscall
 *   100.00    3.698295         214     17241        77 total
 * </pre>
 */
public final class StraceReport {
  private static final Pattern HEADINGS = Pattern.compile("(?m)^(.* seconds .* calls) .*syscall$");
  private static final Pattern TOTAL = Pattern.compile("(?m)^(.*\\d.*) total$");
  private static final Pattern LAST_NUMBER = Pattern.compile("(\\d+)$");

  private StraceReport() {}

  /**
   * How many system calls were counted.
   *
   * @throws CommandException when the table is not there
   */
  public static long calls(String printed) throws CommandException {
    int end = ToolOutput.find("strace", "table of calls", HEADINGS, printed).length();
    String total = ToolOutput.find("strace", "total", TOTAL, printed);
    String throughCalls = total.substring(0, Math.min(end, total.length()));
    return Long.parseLong(ToolOutput.find("strace", "total of calls", LAST_NUMBER, throughCalls));
  }
}
