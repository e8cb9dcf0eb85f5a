package io.quorate.http.text;

import java.util.List;
import java.util.Locale;

/**
 * Parses {@code Accept} (RFC 9110, section 12.5.1) just enough to choose between two
 * representations. One of the two is always sent, whatever the header says.
 */
public final class AcceptHeader {

  private AcceptHeader() {}

  /** Whether the client prefers a value as JSON to its raw bytes. */
  public static boolean prefersJson(List<String> lines) {
    return prefers(lines, "application/json", "application/octet-stream");
  }

  /**
   * Whether the client prefers type {@code one} to {@code other}, the default: it names {@code one}
   * with a weight above 0, and does not name {@code other} with a greater one. Ranges such as
   * {@code *}{@code /*} mean the default.
   *
   * @param lines the values of the field, one for each of its lines
   */
  public static boolean prefers(List<String> lines, String one, String other) {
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
      if (parts[0].trim().equals(one)) {
        oneWeight = Math.max(oneWeight, weight(parts));
      } else if (parts[0].trim().equals(other)) {
        otherWeight = Math.max(otherWeight, weight(parts));
      }
    }
    return oneWeight > 0 && oneWeight >= otherWeight;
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
