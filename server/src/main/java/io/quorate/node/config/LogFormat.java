package io.quorate.node.config;

import java.util.Locale;

/** The format of a node's log lines. */
public enum LogFormat {
  TEXT,
  JSON;

  public static LogFormat read(Environment environment) throws InvalidVariableException {
    String text = environment.text(Variable.LOG_FORMAT);
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "text" -> TEXT;
      case "json" -> JSON;
      default -> throw new InvalidVariableException(Variable.LOG_FORMAT, text);
    };
  }
}
