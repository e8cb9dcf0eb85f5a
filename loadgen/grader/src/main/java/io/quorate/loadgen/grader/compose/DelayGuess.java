package io.quorate.loadgen.grader.compose;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The injected delay, as a node's parameters give it.
 *
 * @param source the parameters that give it
 * @param unit that of the longest delay
 * @param hasUnit false if the unit was guessed from the size of the numbers
 */
record DelayGuess(
    BigDecimal minMs,
    BigDecimal maxMs,
    List<Service.Parameter> source,
    String unit,
    boolean hasUnit) {
  /** Long enough for the verdicts, and below the timeouts of most stores. */
  static final BigDecimal RAISED_MS = BigDecimal.valueOf(300);

  private static final String DELAY =
      "(?!.*(RETRY|START|BACKOFF|HEALTH|CONNECT|ELECT|HEARTBEAT|SHUTDOWN|ENABLE|CLIENT))(?=.*(DELAY|(^|_)LAG|LATENCY))";
  private static final String MAX = DELAY + ".*(MAX|HIGH|UPPER).*";
  private static final String NUMBER = "(\\d{1,9}(?:\\.\\d*)?(?:e-?\\d)?|\\.\\d+) *(ms|us|s)?";
  private static final Pattern AMOUNT = Pattern.compile("(?i)" + NUMBER);

  /** Without a unit, a longest delay below this is taken for seconds. */
  private static final BigDecimal SECONDS_BELOW = BigDecimal.TEN;

  /** Each delay that the node's parameters could mean, the likeliest first. */
  static Stream<DelayGuess> of(Service node) {
    List<Service.Parameter> mins = node.findAll(DELAY + ".*(MIN|(?<![A-Z])LOW).*", NUMBER);
    if (!node.has(MAX, NUMBER)) {
      return node
          .findAll(DELAY + ".*", "\\[?" + NUMBER + "( *(,|-|\\.\\.) *" + NUMBER + ")?]?")
          .stream()
          .map(range -> of(List.of(range), null));
    }
    return node.findAll(MAX, NUMBER).stream().map(max -> of(withMin(max, mins), null));
  }

  private static List<Service.Parameter> withMin(
      Service.Parameter max, List<Service.Parameter> mins) {
    return mins.stream()
        .min(Comparator.comparing(min -> !min.key().equals(max.key().replace("MAX", "MIN"))))
        .map(min -> List.of(min, max))
        .orElse(List.of(max));
  }

  /** The same numbers, in a unit that the running store has shown. */
  DelayGuess in(String knownUnit) {
    return of(source, knownUnit);
  }

  /** The parameter with the longest delay, set to {@link #RAISED_MS}. */
  Service.Parameter raised() {
    Service.Parameter last = source.get(source.size() - 1);
    String number = RAISED_MS.divide(toMs(BigDecimal.ONE, unit)).toPlainString();
    String value =
        last.value().replaceFirst("(?i)(\\d+(\\.\\d+)?(e-?\\d)?|(?<!\\.)\\.\\d+)(?=\\D*$)", number);
    return new Service.Parameter(last.name(), value);
  }

  DelayGuess afterRaise() {
    return of(source.size() == 1 ? List.of(raised()) : List.of(source.get(0), raised()), unit);
  }

  private static DelayGuess of(List<Service.Parameter> parameters, @Nullable String knownUnit) {
    Service.Parameter last = parameters.get(parameters.size() - 1);
    String values =
        parameters.stream()
            .map(each -> each.value().replace("..", " "))
            .collect(Collectors.joining(" "));
    Matcher amounts = AMOUNT.matcher(values);
    List<BigDecimal> numbers =
        amounts.results().map(each -> new BigDecimal(each.group(1))).toList();
    List<String> units =
        amounts.reset().results().map(each -> each.group(2) == null ? "" : each.group(2)).toList();
    int end = numbers.size() - 1;
    String unit = units.get(end).isEmpty() ? unitOf(last.key()) : units.get(end);
    if (knownUnit != null) {
      unit = knownUnit;
    }
    boolean hasUnit = !unit.isEmpty();
    if (!hasUnit) {
      unit = numbers.get(end).compareTo(SECONDS_BELOW) < 0 ? "s" : "ms";
    }
    return new DelayGuess(
        parameters.size() == 1 && last.key().matches(MAX)
            ? BigDecimal.ZERO
            : toMs(numbers.get(0), units.get(0).isEmpty() ? unit : units.get(0)),
        toMs(numbers.get(end), unit),
        parameters,
        unit,
        hasUnit);
  }

  private static String unitOf(String key) {
    if (key.matches(".*(MS|MSEC|MILLI\\w*)(_.*)?")) {
      return "ms";
    }
    if (key.matches(".*_(US|MICRO\\w*)(_.*)?")) {
      return "us";
    }
    return key.matches(".*(_S|SECS?|SECONDS)(_.*)?") ? "s" : "";
  }

  private static BigDecimal toMs(BigDecimal number, String unit) {
    return number.movePointRight(
        unit.equalsIgnoreCase("s") ? 3 : unit.equalsIgnoreCase("us") ? -3 : 0);
  }

  /** As a target file has it. */
  String range() {
    return minMs.stripTrailingZeros().toPlainString()
        + "-"
        + maxMs.stripTrailingZeros().toPlainString()
        + " ms";
  }

  boolean isNone() {
    return maxMs.signum() == 0;
  }
}
