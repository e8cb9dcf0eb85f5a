package io.quorate.loadgen.history;

import java.util.Locale;
import java.util.stream.Collectors;

/** Describes violations and operations in the messages of failed tests. */
public final class HistoryText {

  private static final int MAX_PRINTED_CHARACTERS = 60;

  private HistoryText() {}

  public static String ofViolation(Violation violation) {
    String heading = violation.promise() + ": " + violation.what();
    return violation.operations().stream()
        .map(HistoryText::ofOperation)
        .collect(Collectors.joining("\n    ", heading + "\n    ", ""));
  }

  static String ofOperation(Operation operation) {
    String value = operation.value();
    long end = operation.completedNanos();
    String outcome = operation.outcome().name().toLowerCase(Locale.ROOT);
    return String.format(
        Locale.ROOT,
        "[%s .. %s ms] %s%s: %s %s%s %s%s",
        millis(operation.invokedNanos()),
        end == Operation.NEVER ? "never" : millis(end),
        operation.node(),
        operation.incarnation().isEmpty() ? "" : " (incarnation " + operation.incarnation() + ")",
        operation.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
        operation.key(),
        value == null ? "" : " = \"" + shortened(value) + "\"",
        operation.isWrite() ? outcome : value == null ? "nothing" : "at",
        operation.revision() == null ? "" : " " + operation.revision());
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
  }

  private static String shortened(String value) {
    return value.length() <= MAX_PRINTED_CHARACTERS
        ? value
        : value.substring(0, MAX_PRINTED_CHARACTERS) + "… (" + value.length() + " characters)";
  }
}
