package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what one run of wrk printed. */
final class WrkOutput {
  private static final Pattern PER_SECOND = Pattern.compile("(?m)^Requests/sec:\\s+(\\d+\\.\\d+)");
  private static final Pattern REQUESTS = Pattern.compile("(?m)^\\s+(\\d+) requests in ");
  private static final Pattern ERROR_RESPONSES =
      Pattern.compile("Non-2xx or 3xx responses: (\\d+)");
  private static final Pattern SOCKET_ERRORS = Pattern.compile("Socket errors: (.*)");

  private WrkOutput() {}

  /**
   * Returns the requests per second.
   *
   * @throws CommandException when the output is unreadable, a request failed, or no request
   *     completed
   */
  static double perSecond(String printed) throws CommandException {
    String perSecond = ToolOutput.find("wrk", "Requests/sec", PER_SECOND, printed);
    String requests = ToolOutput.find("wrk", "number of requests", REQUESTS, printed);
    Matcher errorResponses = ERROR_RESPONSES.matcher(printed);
    if (errorResponses.find()) {
      throw CommandException.failed(
          "wrk: " + errorResponses.group(1) + " of " + requests + " responses were errors");
    }
    Matcher errors = SOCKET_ERRORS.matcher(printed);
    if (errors.find()) {
      throw CommandException.failed("wrk: socket errors: " + errors.group(1));
    }
    if (Long.parseLong(requests) == 0) {
      throw CommandException.failed("wrk: not one request completed");
    }
    return Double.parseDouble(perSecond);
  }
}
