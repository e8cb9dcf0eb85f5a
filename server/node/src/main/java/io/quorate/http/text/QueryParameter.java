package io.quorate.http.text;

import java.util.List;
import java.util.Locale;

/**
 * The query parameters of the API. Each is spelled as its constant in lower case. {@code Route}
 * says which route takes which.
 */
public enum QueryParameter {
  W,
  ZONES,
  TIMEOUT,
  WAIT,
  POLL,
  TICKET,
  TTL,
  GRACE,
  LEASE,
  IF_MATCH,
  IF_NONE_MATCH,
  IF_VALUE,
  CAS,
  CONSISTENCY,
  MIN_VERSION,
  PREFIX,
  AFTER,
  END,
  REVERSE,
  DELIMITER,
  COUNT,
  LIMIT,
  VALUES,
  METADATA,
  KEY,
  FROM,
  HEARTBEAT,
  DRY_RUN,
  LEADER,
  FORCE,
  TO,
  ADD,
  REMOVE,
  MAX_LAG,
  LOCAL,
  SINCE,
  TIMELINE;

  private final String text = name().toLowerCase(Locale.ROOT);

  /** The name in a query. */
  public String text() {
    return text;
  }

  public static List<String> texts(List<QueryParameter> parameters) {
    return parameters.stream().map(QueryParameter::text).toList();
  }

  @Override
  public String toString() {
    return text;
  }
}
