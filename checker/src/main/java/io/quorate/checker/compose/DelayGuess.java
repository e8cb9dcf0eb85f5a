package io.quorate.checker.compose;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The injected delay, as a node's parameters give it.
 *
 * @param source the parameters, for people
 * @param hasUnit false if the unit was guessed from the size of the numbers
 */
record DelayGuess(BigDecimal minMs, BigDecimal maxMs, String source, boolean hasUnit) {
  private static final String DELAY =
      "(?!.*(RETRY|START|BACKOFF|HEALTH))(?=.*(DELAY|(^|_)LAG|LATENCY))";
  private static final String NUMBER = "(\\d{1,9}(?:\\.\\d*)?(?:e-?\\d)?|\\.\\d+) *(ms|us|s)?";
  private static final Pattern AMOUNT = Pattern.compile("(?i)" + NUMBER);

  /** Without a unit, a longest delay below this is taken for seconds. */
  private static final BigDecimal SECONDS_BELOW = BigDecimal.TEN;

  static Optional<DelayGuess> of(Service node) {
    Optional<Service.Parameter> min = node.find(DELAY + ".*(MIN|(?<![A-Z])LOW).*", NUMBER);
    return node.find(DELAY + ".*(MAX|HIGH|UPPER).*", NUMBER)
        .map(max -> of(min.map(low -> List.of(low, max)).orElse(List.of(max)), min.isEmpty()))
        .or(
            () ->
                node.find(DELAY + ".*", "\\[?" + NUMBER + "( *(,|-|\\.\\.) *" + NUMBER + ")?]?")
                    .map(range -> of(List.of(range), false)));
  }

  private static DelayGuess of(List<Service.Parameter> parameters, boolean fromZero) {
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
    boolean hasUnit = !unit.isEmpty();
    if (!hasUnit) {
      unit = numbers.get(end).compareTo(SECONDS_BELOW) < 0 ? "s" : "ms";
    }
    return new DelayGuess(
        fromZero
            ? BigDecimal.ZERO
            : toMs(numbers.get(0), units.get(0).isEmpty() ? unit : units.get(0)),
        toMs(numbers.get(end), unit),
        parameters.stream().map(Service.Parameter::toString).collect(Collectors.joining(" and ")),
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
}
