package io.quorate.command;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Durations in flags, variables and requests: an integer with the unit ms, s, m, h or d. */
public final class Durations {
  /** So many digits do not overflow a long. */
  private static final int MAX_DIGITS = 12;

  private Durations() {}

  /** The milliseconds, at most {@link Long#MAX_VALUE}; -1 if the text is invalid. */
  public static long millis(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    if (digits == 0 || digits > MAX_DIGITS) {
      return -1;
    }
    long amount = Long.parseLong(text, 0, digits, 10);
    return switch (text.substring(digits)) {
      case "ms" -> amount;
      case "s" -> TimeUnit.SECONDS.toMillis(amount);
      case "m" -> TimeUnit.MINUTES.toMillis(amount);
      case "h" -> TimeUnit.HOURS.toMillis(amount);
      case "d" -> TimeUnit.DAYS.toMillis(amount);
      default -> -1;
    };
  }

  /** Parses any duration, or throws {@link IllegalArgumentException}. */
  public static Duration parse(String text) {
    long millis = millis(text);
    if (millis < 0) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a number with its unit: ms, s, m, h or d");
    }
    return Duration.ofMillis(millis);
  }

  /** Parses the value of a flag that takes from 1 ms to {@code max}. */
  public static Duration parse(String flag, String text, Duration max) throws CommandException {
    long millis = millis(text);
    if (millis <= 0 || millis > max.toMillis()) {
      throw CommandException.flag(
          flag, text, "a time from 1ms to " + format(max) + ", such as 250ms or 5s");
    }
    return Duration.ofMillis(millis);
  }

  /** In seconds or milliseconds, which nodes of every release accept. */
  public static String format(Duration time) {
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }
}
