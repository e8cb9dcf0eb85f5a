package io.quorate.command;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Durations in flags, variables and requests: numbers with units, as Go prints them, such as {@code
 * 250ms}, {@code 1.5s} or {@code 1m30s}. The units are ns, us, ms, s, m, h and d.
 */
public final class Durations {
  /** So many digits do not overflow a long. */
  private static final int MAX_DIGITS = 12;

  private static final int MAX_LENGTH = 64;

  /** Go accepts both the micro sign and the Greek letter mu. */
  private static final Pattern TERM =
      Pattern.compile(
          "([0-9]{1,"
              + MAX_DIGITS
              + "}(?:\\.[0-9]+)?|\\.[0-9]+)(ns|[u\\x{b5}\\x{3bc}]s|ms|s|m|h|d)");

  private Durations() {}

  /**
   * The milliseconds, rounded up, and at most {@link Long#MAX_VALUE}; -1 if the text is invalid.
   */
  public static long millis(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    TimeUnit unit = digits == 0 || digits > MAX_DIGITS ? null : unit(text.substring(digits));
    return unit == null ? sumMillis(text) : unit.toMillis(Long.parseLong(text, 0, digits, 10));
  }

  /** The general case, which most requests do not need. */
  private static long sumMillis(String text) {
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      return -1;
    }
    BigDecimal nanos = BigDecimal.ZERO;
    Matcher term = TERM.matcher(text);
    for (int at = 0; at < text.length(); at = term.end()) {
      if (!term.region(at, text.length()).lookingAt()) {
        return -1;
      }
      TimeUnit small = term.group(2).equals("ns") ? TimeUnit.NANOSECONDS : TimeUnit.MICROSECONDS;
      TimeUnit unit = Objects.requireNonNullElse(unit(term.group(2)), small);
      nanos =
          nanos.add(new BigDecimal(term.group(1)).multiply(BigDecimal.valueOf(unit.toNanos(1))));
    }
    BigDecimal millis = nanos.movePointLeft(6).setScale(0, RoundingMode.UP);
    return millis.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
  }

  /** Null unless the text is a unit that needs no rounding. */
  private static @Nullable TimeUnit unit(String text) {
    return switch (text) {
      case "ms" -> TimeUnit.MILLISECONDS;
      case "s" -> TimeUnit.SECONDS;
      case "m" -> TimeUnit.MINUTES;
      case "h" -> TimeUnit.HOURS;
      case "d" -> TimeUnit.DAYS;
      default -> null;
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

  /** In whole seconds, or else in milliseconds. */
  public static String format(Duration time) {
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }
}
