package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What pgbench printed. */
public final class PgbenchReport {
  private static final Pattern PER_SECOND = Pattern.compile("(?m)^tps = (\\d+\\.\\d+)");
  private static final Pattern FAILED =
      Pattern.compile("(?m)^number of failed transactions: ([1-9]\\d*)");

  private PgbenchReport() {}

  /**
   * Transactions a second.
   *
   * @throws CommandException when there are none, or some failed
   */
  public static double perSecond(String printed) throws CommandException {
    double perSecond = Double.parseDouble(ToolOutput.find("pgbench", "tps", PER_SECOND, printed));
    Matcher failed = FAILED.matcher(printed);
    if (failed.find()) {
      throw CommandException.failed("pgbench: " + failed.group(1) + " transactions failed");
    }
    if (perSecond == 0) {
      throw CommandException.failed("pgbench: not one transaction was committed");
    }
    return perSecond;
  }
}
