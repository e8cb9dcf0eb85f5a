package io.quorate.log.storage;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What a node without AUTH_FILE does with some data. A data directory and a backup store it as the
 * mark of a secured cluster. The constants are in the order of their strictness.
 */
public enum UnsecuredStart {
  /** The data has no mark. As a node's setting, this also removes the mark. */
  ALLOW,
  WARN,
  REFUSE;

  public static Optional<UnsecuredStart> parse(String word) {
    String name = word.strip().toUpperCase(Locale.ROOT);
    return Arrays.stream(values()).filter(policy -> policy.name().equals(name)).findFirst();
  }

  /** The stricter of the two. */
  public UnsecuredStart atLeast(UnsecuredStart other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
