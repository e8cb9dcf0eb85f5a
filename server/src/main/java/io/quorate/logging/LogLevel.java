package io.quorate.logging;

import java.util.Locale;
import java.util.Optional;

/** The least severe lines that a node logs. */
public enum LogLevel {
  DEBUG,
  INFO,
  WARN,
  ERROR;

  public static Optional<LogLevel> parse(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "debug" -> Optional.of(DEBUG);
      case "info" -> Optional.of(INFO);
      case "warn", "warning" -> Optional.of(WARN);
      case "error" -> Optional.of(ERROR);
      default -> Optional.empty();
    };
  }
}
