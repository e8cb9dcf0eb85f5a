package io.quorate.loadgen.grader.external;

import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names in braces in a request or a command. */
final class Placeholders {
  /** A shell's <code>${NAME}</code> is not a placeholder. */
  private static final Pattern NAME = Pattern.compile("(?<!\\$)\\{([\\w+-]+)}");

  private Placeholders() {}

  static Map<String, String> ofQuorum(int quorum) {
    return Map.of("w", Integer.toString(quorum), "w+1", Integer.toString(quorum + 1));
  }

  static Set<String> in(String text) {
    return NAME.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toSet());
  }

  /** Replaces the placeholders that have a value. */
  static String fill(String text, Map<String, String> values, UnaryOperator<String> escape) {
    return NAME.matcher(text)
        .replaceAll(
            match -> {
              String value = values.get(match.group(1));
              return Matcher.quoteReplacement(value == null ? match.group() : escape.apply(value));
            });
  }
}
