package io.quorate.bench.tools;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.command.CommandException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one run of wrk printed.
 *
 * @param requests that received a response
 * @param p99Micros latency, microseconds
 */
public record WrkReport(
    double perSecond, @JsonIgnore long requests, @JsonProperty("p99_us") double p99Micros) {
  private static final Pattern PER_SECOND = Pattern.compile("(?m)^Requests/sec:\\s+(\\d+\\.\\d+)");
  private static final Pattern REQUESTS = Pattern.compile("(?m)^\\s+(\\d+) requests in ");
  private static final Pattern P99 =
      Pattern.compile("(?m)^\\s+99%\\s+(\\d+(?:\\.\\d+)?)(us|ms|s|m)\\s*$");
  private static final Pattern ERROR_RESPONSES =
      Pattern.compile("Non-2xx or 3xx responses: (\\d+)");
  private static final Pattern SOCKET_ERRORS = Pattern.compile("Socket errors: (.*)");

  /**
   * Reads what wrk printed with {@code --latency}.
   *
   * @throws CommandException when the output is unreadable, a request failed, or no request
   *     completed
   */
  static WrkReport read(String printed) throws CommandException {
    String perSecond = ToolOutput.find("wrk", "Requests/sec", PER_SECOND, printed);
    String requests = ToolOutput.find("wrk", "number of requests", REQUESTS, printed);
    Matcher p99 = P99.matcher(printed);
    if (!p99.find()) {
      throw ToolOutput.unreadable("wrk", "99% latency", printed);
    }
    Matcher errorResponses = ERROR_RESPONSES.matcher(printed);
    if (errorResponses.find()) {
      throw CommandException.failed(
          "wrk: " + errorResponses.group(1) + " of " + requests + " responses were errors");
    }
    Matcher errors = SOCKET_ERRORS.matcher(printed);
    if (errors.find()) {
      throw CommandException.failed("wrk: socket errors: " + errors.group(1));
    }
    long completed = Long.parseLong(requests);
    if (completed == 0) {
      throw CommandException.failed("wrk: not one request completed");
    }
    return new WrkReport(
        Double.parseDouble(perSecond),
        completed,
        Double.parseDouble(p99.group(1)) * micros(p99.group(2)));
  }

  public double p99Millis() {
    return p99Micros / 1e3;
  }

  private static double micros(String unit) {
    return switch (unit) {
      case "us" -> 1;
      case "ms" -> 1e3;
      case "s" -> 1e6;
      case "m" -> 60e6;
      default -> throw new IllegalArgumentException(unit);
    };
  }
}
