package io.quorate.error;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Every value of the member {@code code}. docs/reference/errors.md explains each, and openapi.yaml
 * lists them. Programs depend on a released code, so its name, status and meaning never change.
 */
public enum ErrorCode {
  // The request
  BAD_REQUEST(400),
  NOT_FOUND(404),
  METHOD_NOT_ALLOWED(405),
  TOO_SLOW(408),
  TOO_LARGE(413),
  RESULTS_TOO_LARGE(413),
  TOO_MANY_LEASED_KEYS(413),
  URI_TOO_LONG(414),
  EXPECTATION_FAILED(417),
  HEADERS_TOO_LARGE(431),
  UNSUPPORTED(501),

  // Access
  UNAUTHENTICATED(401),
  FORBIDDEN(403),
  TLS_REQUIRED(426),

  // Keys and conditions
  NO_SUCH_KEY(404),
  NO_SUCH_WRITE(404),
  NOT_A_NUMBER(409),
  OVERFLOW(409),
  LEASE_CONFLICT(409),
  REVISION_LOST(410),
  CONDITION_UNMET(412),
  NO_SUCH_LEASE(412),
  STILL_QUEUED(412),
  CONDITION_UNCERTAIN(503),
  EXPIRY_UNCONFIRMED(503),
  SKIPPED(200),

  // Idempotency keys
  SEQUENCE_SUPERSEDED(409),
  SEQUENCE_EXPIRED(409),
  SEQUENCE_AHEAD(409),
  SEQUENCE_UNSUPPORTED(409),
  IDEMPOTENCY_KEY_REUSED(422),
  TOO_MANY_IDEMPOTENCY_KEYS(429),

  // The cluster
  REDIRECTED(307),
  CONFLICT(409),
  FEATURE_UNAVAILABLE(409),
  INTERNAL_ERROR(500),
  STARTING(503),
  NOT_READY(503),
  NOT_LEADING(503),
  NO_LEASE(503),
  NOT_LEVEL(503),
  REMOVED(503),
  TOO_FEW_CONNECTED(503),
  QUORUM_IMPOSSIBLE(503),
  QUEUE_TIMEOUT(503),
  OUTCOME_UNKNOWN(503),
  CHANGE_UNCONFIRMED(503),
  UNCONFIRMED(504),
  NOT_REACHED(504),

  // Capacity
  TOO_MANY_WAITING(429),
  TOO_MANY_REQUESTS(429),
  TOO_MANY_CONNECTIONS(503),
  BUSY(503),
  BODIES_FULL(503),
  ANSWERS_FULL(503),
  STORE_FULL(507),
  DISK_FULL(507),

  // Watches
  GONE(410),
  TOO_MANY_WATCHES(503),
  WATCH_KEYS_FULL(503),
  SLOW_READER(200),
  STOPPING(200),
  HELD_BACK(200);

  private static final Map<String, ErrorCode> BY_LABEL =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(ErrorCode::label, code -> code));

  private final int status;
  private final String label = name().toLowerCase(Locale.ROOT);

  ErrorCode(int status) {
    this.status = status;
  }

  /** Empty for a code of a later release. */
  public static Optional<ErrorCode> ofLabel(String label) {
    return Optional.ofNullable(BY_LABEL.get(label));
  }

  /** The HTTP status. It is 200 for a code that occurs only within a list's result or a watch. */
  public int status() {
    return status;
  }

  /** The code as responses have it. */
  public String label() {
    return label;
  }
}
