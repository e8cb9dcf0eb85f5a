package io.quorate.http.text;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Parses durations in requests: an integer with the unit ms, s, m, h or d. */
public final class DurationParser {

  /** Describes valid timeouts for an error message. */
  public static final String TIMEOUT =
      "a number with its unit, such as 250ms or 2s, above 0 and up to 3600s";

  private static final long MAX_TIMEOUT_MILLIS = TimeUnit.HOURS.toMillis(1);

  private static final Map<String, TimeUnit> UNITS =
      Map.of("s", TimeUnit.SECONDS, "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS, "d", TimeUnit.DAYS);

  private DurationParser() {}

  /** Parses a timeout. Empty if the text is invalid or out of range. */
  public static OptionalLong timeoutNanos(String text) {
    long millis = millis(text);
    return millis <= 0 || millis > MAX_TIMEOUT_MILLIS
        ? OptionalLong.empty()
        : OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /** Parses a duration. Returns -1 if the text is invalid. */
  static long millis(String text) {
    if (text.endsWith("ms")) {
      return Parameters.number(text.substring(0, text.length() - 2));
    }
    int last = Math.max(0, text.length() - 1);
    TimeUnit unit = UNITS.get(text.substring(last));
    long amount = Parameters.number(text.substring(0, last));
    return unit == null || amount < 0 ? -1 : unit.toMillis(amount);
  }
}
