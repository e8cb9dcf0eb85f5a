package io.quorate.node.config;

import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.HttpOptions;
import java.util.concurrent.TimeUnit;

/** Parses the limits and timeouts for clients. */
public final class HttpVariables {

  private static final int MAX_MILLIS = 3_600_000;

  /** Minimum for a timeout that is checked four times per period. */
  private static final int MIN_POLLED_TIMEOUT_MILLIS = 4;

  /** Heartbeats are checked every 20 ms. */
  private static final int MIN_HEARTBEAT_MILLIS = 20;

  private HttpVariables() {}

  static HttpOptions http(Environment environment) throws InvalidVariableException {
    HttpOptions defaults = HttpOptions.DEFAULT;
    HeapBudget budget = HeapBudget.ofThisNode();
    return new HttpOptions(
        budget.valueBytes(DiskVariables.valueBytes(environment)),
        budget.replicationBytes(defaults.maxReplicationBytes() + DiskVariables.VALUE_BYTES_LIMIT),
        defaults.maxReceivedBytes(),
        defaults.maxInitialLineBytes(),
        defaults.maxHeaderBytes(),
        DescriptorBudget.ofThisNode().clientConnections(configuredConnections(environment)),
        defaults.maxPipelinedRequests(),
        timeouts(environment),
        (int) environment.number(Variable.MAX_REQUESTS, 1, 1 << 24),
        environment.bytes(Variable.MAX_ANSWER_BYTES, defaults.maxResponseBytes()),
        new HttpOptions.Watching(
            (int) environment.number(Variable.MAX_WATCHES, 0, 1_000_000),
            nanos(environment, Variable.WATCH_HEARTBEAT_MS, MIN_HEARTBEAT_MILLIS)),
        origins(environment),
        environment.flag(Variable.TEST_DOOR));
  }

  /** Waiters get only half of a node's capacity, so that a holder can still release its lock. */
  static int queuedWrites(Environment environment) throws InvalidVariableException {
    HttpOptions http = http(environment);
    return Math.min(http.maxConnections(), http.maxRequests()) / 2;
  }

  static int configuredConnections(Environment environment) throws InvalidVariableException {
    return (int) environment.number(Variable.MAX_CONNECTIONS, 1, 1_000_000);
  }

  private static AllowedOrigins origins(Environment environment) throws InvalidVariableException {
    String text = environment.get(Variable.ALLOWED_ORIGINS).orElse("");
    return text.isEmpty()
        ? AllowedOrigins.NONE
        : AllowedOrigins.parse(text)
            .orElseThrow(() -> new InvalidVariableException(Variable.ALLOWED_ORIGINS, text));
  }

  private static HttpOptions.Timeouts timeouts(Environment environment)
      throws InvalidVariableException {
    return new HttpOptions.Timeouts(
        nanos(environment, Variable.IDLE_TIMEOUT_MS, MIN_POLLED_TIMEOUT_MILLIS),
        nanos(environment, Variable.HEADER_TIMEOUT_MS, 1),
        nanos(environment, Variable.BODY_TIMEOUT_MS, 1),
        nanos(environment, Variable.ANSWER_TIMEOUT_MS, MIN_POLLED_TIMEOUT_MILLIS));
  }

  private static long nanos(Environment environment, Variable variable, int minMillis)
      throws InvalidVariableException {
    return TimeUnit.MILLISECONDS.toNanos(environment.number(variable, minMillis, MAX_MILLIS));
  }
}
