package io.quorate.node.config;

import io.quorate.http.exchange.AllowedOrigins;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Bodies;
import io.quorate.http.exchange.HttpOptions.Load;
import io.quorate.http.exchange.HttpOptions.Timeouts;
import io.quorate.http.exchange.HttpOptions.Watching;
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
    return HttpOptions.DEFAULT
        .with(bodies(environment))
        .with(load(environment))
        .with(timeouts(environment))
        .with(watching(environment))
        .with(origins(environment))
        .with(AccessVariables.auditPrefixes(environment))
        .withFaultInjection(environment.flag(Variable.TEST_DOOR));
  }

  private static Bodies bodies(Environment environment) throws InvalidVariableException {
    HeapBudget budget = HeapBudget.ofThisNode();
    return Bodies.DEFAULT
        .withMaxValueBytes(budget.valueBytes(DiskVariables.valueBytes(environment)))
        .withMaxReplicationBytes(
            budget.replicationBytes(
                Bodies.DEFAULT.maxReplicationBytes() + DiskVariables.VALUE_BYTES_LIMIT));
  }

  private static Load load(Environment environment) throws InvalidVariableException {
    DescriptorBudget descriptors = DescriptorBudget.ofThisNode();
    int connections = descriptors.clientConnections(configuredConnections(environment));
    return Load.DEFAULT
        .withMaxConnections(connections)
        .withMaxForwardedWaits(descriptors.forwardedWaits(connections))
        .withMaxRequests((int) environment.number(Variable.MAX_REQUESTS, 1, 1 << 24))
        .withMaxResponseBytes(
            environment.bytes(Variable.MAX_ANSWER_BYTES, Load.DEFAULT.maxResponseBytes()));
  }

  private static Watching watching(Environment environment) throws InvalidVariableException {
    return new Watching(
        (int) environment.number(Variable.MAX_WATCHES, 0, 1_000_000),
        nanos(environment, Variable.WATCH_HEARTBEAT_MS, MIN_HEARTBEAT_MILLIS));
  }

  /** Waiters get only half of a node's capacity, so that a holder can still release its lock. */
  static int queuedWrites(Environment environment) throws InvalidVariableException {
    Load load = http(environment).load();
    return Math.min(load.maxConnections(), load.maxRequests()) / 2;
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

  private static Timeouts timeouts(Environment environment) throws InvalidVariableException {
    return Timeouts.DEFAULT
        .withIdleNanos(nanos(environment, Variable.IDLE_TIMEOUT_MS, MIN_POLLED_TIMEOUT_MILLIS))
        .withHeadNanos(nanos(environment, Variable.HEADER_TIMEOUT_MS, 1))
        .withBodyNanos(nanos(environment, Variable.BODY_TIMEOUT_MS, 1))
        .withResponseNanos(
            nanos(environment, Variable.ANSWER_TIMEOUT_MS, MIN_POLLED_TIMEOUT_MILLIS));
  }

  private static long nanos(Environment environment, Variable variable, int minMillis)
      throws InvalidVariableException {
    return TimeUnit.MILLISECONDS.toNanos(environment.number(variable, minMillis, MAX_MILLIS));
  }
}
