package io.quorate.logging;

import java.util.Locale;
import java.util.Optional;

/** The least severe lines that a node logs. */
public enum LogLevel {
  DEBUG,
  INFO,
  WARN,
  ERROR;

  /**
   * A one-line warning if LOG_LEVEL has this value. A node starts anyway, because its environment
   * may set the variable for other programs, which know other levels.
   */
  public static Optional<String> warning(String value) {
    return value.isBlank() || parse(value).isPresent()
        ? Optional.empty()
        : Optional.of(
            "LOG_LEVEL is \"" + value + "\", so info applies; it takes debug, info, warn or error");
  }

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
