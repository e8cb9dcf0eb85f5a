package io.quorate.it.client.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** The warnings of all clients in this process. Thread-safe. */
final class LoggedWarnings {
  /** A logger that nothing refers to would lose its filter. */
  private final Logger logger = Logger.getLogger("io.quorate.client");

  private final Queue<String> texts = new ConcurrentLinkedQueue<>();

  private LoggedWarnings() {}

  static LoggedWarnings install() {
    LoggedWarnings warnings = new LoggedWarnings();
    warnings.logger.setFilter(warnings::record);
    return warnings;
  }

  private boolean record(LogRecord entry) {
    if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
      texts.add(entry.getMessage());
    }
    return true;
  }

  JsonNode containing(String part) {
    ObjectNode result = Messages.object();
    texts.stream().filter(text -> text.contains(part)).forEach(result.putArray("warnings")::add);
    return result;
  }
}
