package io.quorate.logging;

import java.util.Locale;
import java.util.Optional;

/** The format of a node's log lines. */
public enum LogFormat {
  TEXT,
  JSON;

  public static Optional<LogFormat> parse(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "text" -> Optional.of(TEXT);
      case "json" -> Optional.of(JSON);
      default -> Optional.empty();
    };
  }
}
