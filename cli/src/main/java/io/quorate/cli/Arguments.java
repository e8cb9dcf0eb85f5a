package io.quorate.cli;

import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Converts the arguments of commands. */
final class Arguments {
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,11})(ms|s|m|h|d)");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "ms",
          ChronoUnit.MILLIS,
          "s",
          ChronoUnit.SECONDS,
          "m",
          ChronoUnit.MINUTES,
          "h",
          ChronoUnit.HOURS,
          "d",
          ChronoUnit.DAYS);

  /** What Java substitutes for bytes that the locale cannot decode. */
  private static final char REPLACEMENT = '\ufffd';

  private Arguments() {}

  static void register(CommandLine line) {
    line.registerConverter(Duration.class, text -> convert(Arguments::duration, text));
    line.registerConverter(Quorum.class, text -> convert(Quorum::parse, text));
    line.registerConverter(Revision.class, text -> convert(Revision::parse, text));
    line.registerConverter(String.class, text -> convert(Arguments::intact, text));
  }

  private static <T> T convert(Function<String, T> parser, String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(String.valueOf(invalid.getMessage()));
    }
  }

  static Duration duration(String text) {
    Matcher parts = DURATION.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a number with its unit: ms, s, m, h or d");
    }
    return Objects.requireNonNull(UNITS.get(parts.group(2)))
        .getDuration()
        .multipliedBy(Long.parseLong(parts.group(1)));
  }

  private static String intact(String text) {
    if (text.indexOf(REPLACEMENT) >= 0) {
      throw new IllegalArgumentException(
          "it is not text in the encoding of your locale; use UTF-8, or pass a value on standard input");
    }
    return text;
  }
}
