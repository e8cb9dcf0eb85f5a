package io.quorate.http.keys.read;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Condition;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.keys.condition.Conditions;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.Query;
import io.quorate.http.text.ValidationErrors;

/** The parameters of a key read. */
record ReadRequest(Key key, Consistency consistency, Condition condition, MinVersion minVersion) {

  /**
   * @param defaultConsistency used if the request specifies no consistency
   * @param defaultTimeoutNanos used if the request specifies no timeout
   */
  static ReadRequest of(
      Exchange exchange,
      Consistency defaultConsistency,
      long defaultTimeoutNanos,
      ValidationErrors errors) {
    Key key = exchange.request().key(errors);
    Condition condition = Conditions.of(exchange, errors);
    Query query = exchange.request().query();
    if (query.isEmpty()) {
      return new ReadRequest(key, defaultConsistency, condition, MinVersion.NONE);
    }
    Consistency consistency = Parameters.consistency(query, defaultConsistency, errors);
    return new ReadRequest(
        key, consistency, condition, MinVersion.of(query, defaultTimeoutNanos, errors));
  }

  /** The heap of the parts whose size the client chooses. */
  long heapBytes() {
    return key.bytes().length + condition.heapBytes();
  }
}
