package io.quorate.http.text;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Parses {@code Accept} (RFC 9110, section 12.5.1) just enough to choose between two
 * representations. One of the two is always sent, whatever the header says.
 */
public final class AcceptHeader {

  public static final String JSON = "application/json";

  private static final String IF_EXPIRING = "if=expiring";

  /** Requests JSON only where it says more than the raw bytes and the ETag do. */
  public static final String JSON_IF_EXPIRING = JSON + ";" + IF_EXPIRING;

  private AcceptHeader() {}

  /**
   * Whether the client prefers a value as JSON to its raw bytes.
   *
   * @param expiring whether the value has a time to live
   */
  public static boolean prefersJson(List<String> lines, boolean expiring) {
    return switch (lines.size() == 1 ? lines.get(0) : "") {
      case JSON -> true;
      case JSON_IF_EXPIRING -> expiring;
      default -> prefers(lines, JSON, "application/octet-stream", expiring);
    };
  }

  /** Whether the client names the type of an event stream, as every {@code EventSource} does. */
  public static boolean prefersEvents(List<String> lines) {
    return prefers(lines, "text/event-stream", JSON);
  }

  /**
   * Whether the client prefers type {@code one} to {@code other}, the default: it names {@code one}
   * with a weight above 0, and does not name {@code other} with a greater one. Ranges such as
   * {@code *}{@code /*} mean the default.
   *
   * @param lines the values of the field, one for each of its lines
   */
  public static boolean prefers(List<String> lines, String one, String other) {
    return prefers(lines, one, other, true);
  }

  private static boolean prefers(List<String> lines, String one, String other, boolean expiring) {
    if (lines.isEmpty()) {
      return false;
    }
    String accept = String.join(",", lines);
    if (accept.isEmpty() || accept.equals("*/*")) {
      return false;
    }
    double oneWeight = 0;
    double otherWeight = 0;
    for (String range : accept.toLowerCase(Locale.ROOT).split(",", -1)) {
      String[] parts = range.split(";", -1);
      if (parts[0].trim().equals(one) && (expiring || !isOnlyIfExpiring(parts))) {
        oneWeight = Math.max(oneWeight, weight(parts));
      } else if (parts[0].trim().equals(other)) {
        otherWeight = Math.max(otherWeight, weight(parts));
      }
    }
    return oneWeight > 0 && oneWeight >= otherWeight;
  }

  private static boolean isOnlyIfExpiring(String[] parts) {
    return Arrays.stream(parts).map(String::trim).anyMatch(IF_EXPIRING::equals);
  }

  private static double weight(String[] parts) {
    for (int i = 1; i < parts.length; i++) {
      String parameter = parts[i].trim();
      if (parameter.startsWith("q=")) {
        try {
          return Double.parseDouble(parameter.substring(2).trim());
        } catch (NumberFormatException notANumber) {
          return 0;
        }
      }
    }
    return 1;
  }
}
