package io.quorate.loadgen.engine.flags;

import io.quorate.charts.EnumNames;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the values of flags. An invalid value is a {@link CommandException} that names the flag.
 */
public final class Flags {
  private static final Pattern RANGE = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");
  private static final Pattern RATE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,6})?)(?:/s)?");
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);
  private static final double MIN_RATE = 1;
  public static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

  private Flags() {}

  public static int integer(String flag, String got, int min, int max) throws CommandException {
    try {
      int value = Integer.parseInt(got);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException notAnInteger) {
      // Rejected below, as a number out of range is.
    }
    throw CommandException.flag(flag, got, "a whole number from " + min + " to " + max);
  }

  public static long seed(String flag, String got) throws CommandException {
    try {
      return Long.parseLong(got);
    } catch (NumberFormatException notAnInteger) {
      throw CommandException.flag(flag, got, "a whole number of at most 64 bits");
    }
  }

  /** Milliseconds, decimals allowed. */
  public static double milliseconds(String flag, String got, double max) throws CommandException {
    return number(flag, got, 0, max, "milliseconds from 0 to " + (long) max + ", decimals allowed");
  }

  /** A duration, or {@code 0s} for none. */
  public static Duration durationOrNone(String flag, String got) throws CommandException {
    return Durations.millis(got) == 0 ? Duration.ZERO : Durations.parse(flag, got, MAX_TIMEOUT);
  }

  /** One write quorum: a number, {@code majority} or {@code all}. */
  public static int quorum(String flag, String got, int followers) throws CommandException {
    return integer(flag, numbered(got, followers), 0, followers);
  }

  private static String numbered(String quorums, int followers) {
    return quorums
        .replaceAll("\\bmajority\\b", Integer.toString(Math.min(followers, followers / 2 + 1)))
        .replaceAll("\\ball\\b", Integer.toString(followers));
  }

  /** Requests per second, such as {@code 2000/s} or {@code 2000}, decimals allowed. */
  public static double rate(String flag, String got, double max) throws CommandException {
    Matcher matcher = RATE.matcher(got);
    if (matcher.matches()) {
      double value = Double.parseDouble(matcher.group(1));
      if (value >= MIN_RATE && value <= max) {
        return value;
      }
    }
    throw CommandException.flag(
        flag,
        got,
        "requests per second from " + (long) MIN_RATE + " to " + (long) max + ", such as 2000/s");
  }

  /** A number between two bounds, decimals allowed. */
  public static double number(String flag, String got, double min, double max)
      throws CommandException {
    return number(flag, got, min, max, "a number from " + min + " to " + max);
  }

  private static double number(String flag, String got, double min, double max, String expected)
      throws CommandException {
    try {
      double value = Double.parseDouble(got);
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException notANumber) {
      // Rejected below, as a number out of range is.
    }
    throw CommandException.flag(flag, got, expected);
  }

  /** A constant of an enum, in lower case. */
  public static <E extends Enum<E>> E enumValue(String flag, String got, Class<E> type)
      throws CommandException {
    List<String> names = Arrays.stream(type.getEnumConstants()).map(EnumNames::of).toList();
    int at = names.indexOf(got);
    if (at < 0) {
      throw CommandException.flag(flag, got, String.join(", ", names));
    }
    return type.getEnumConstants()[at];
  }

  /** Two whole numbers such as {@code 16-1024}, or one such as {@code 64} for both. */
  public static int[] integerRange(String flag, String got, int min, int max)
      throws CommandException {
    String expected =
        "a whole number from " + min + " to " + max + ", or two of them such as 16-1024";
    String[] parts = got.split("-", -1);
    int[] range = new int[2];
    try {
      range[0] = Integer.parseInt(parts[0]);
      range[1] = Integer.parseInt(parts[parts.length - 1]);
    } catch (NumberFormatException notAnInteger) {
      throw CommandException.flag(flag, got, expected);
    }
    if (parts.length > 2 || range[0] < min || range[1] > max || range[0] > range[1]) {
      throw CommandException.flag(flag, got, expected);
    }
    return range;
  }

  /**
   * Write quorums such as {@code 1-5}, {@code 3} or {@code 1,majority,all}, ascending, each once.
   */
  public static NavigableSet<Integer> quorums(String flag, String got, int max)
      throws CommandException {
    NavigableSet<Integer> quorums = new TreeSet<>();
    for (String part : numbered(got, max).split(",", -1)) {
      Matcher matcher = RANGE.matcher(part);
      if (!matcher.matches()) {
        throw notQuorums(flag, got, max);
      }
      int first = Integer.parseInt(matcher.group(1));
      int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
      if (first < 1 || last < first || last > max) {
        throw notQuorums(flag, got, max);
      }
      IntStream.rangeClosed(first, last).forEach(quorums::add);
    }
    return quorums;
  }

  private static CommandException notQuorums(String flag, String got, int max) {
    return CommandException.flag(
        flag,
        got,
        "write quorums from 1 to the number of followers, here "
            + max
            + ", such as 1-"
            + max
            + " or 1,"
            + max);
  }

  /** Where a command's files go by default. */
  public static Path defaultOut(String command) {
    String now = TIMESTAMP.format(LocalDateTime.now(ZoneId.systemDefault()));
    return Path.of("out", command + "-" + now);
  }
}
