package io.quorate.http.keys;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Condition;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.Query;
import java.util.Optional;

/**
 * What a GET or HEAD of a key asks for.
 *
 * @param minVersion the version that the node must have before it answers
 * @param timeoutNanos how long to wait for that
 */
record ReadRequest(
    Key key,
    Consistency consistency,
    Condition condition,
    Optional<Revision> minVersion,
    long timeoutNanos) {

  /**
   * @param whenLeftOut the consistency if the request names none
   * @param defaultTimeoutNanos the timeout if the request names none
   */
  static ReadRequest of(
      Exchange exchange, Consistency whenLeftOut, long defaultTimeoutNanos, Faults faults) {
    Key key = exchange.key(faults);
    Condition condition = Conditions.of(exchange, faults);
    Query query = exchange.query();
    if (query.isEmpty()) {
      return new ReadRequest(key, whenLeftOut, condition, Optional.empty(), 0);
    }
    Consistency consistency = Parameters.consistency(query, whenLeftOut, faults);
    long timeoutNanos = Parameters.timeoutNanos(query, defaultTimeoutNanos, faults);
    Optional<Revision> minVersion = Parameters.minVersion(query, faults);
    return new ReadRequest(key, consistency, condition, minVersion, timeoutNanos);
  }
}
