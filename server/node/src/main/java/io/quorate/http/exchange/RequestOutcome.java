package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.error.ErrorCode;
import java.util.Locale;

/**
 * The outcome of a request, for metrics. That of an error follows from its {@link ErrorCode}. The
 * names of the rejections are metric label values.
 */
public enum RequestOutcome {
  OK,
  /** The client already has the current revision. */
  NOT_MODIFIED,
  /** The key or the path does not exist. */
  NOT_FOUND,
  /** The write timed out before reaching its quorum. */
  UNCONFIRMED,
  /** Leadership ended before the write reached its quorum. */
  UNKNOWN,
  /** An internal error. */
  FAILED,
  /** Redirected to another node. */
  REDIRECTED,
  BAD_REQUEST,
  /** The request needs a token and has no valid one. */
  UNAUTHENTICATED,
  /** The token does not permit the request. */
  FORBIDDEN,
  /** The head or body did not arrive in time. */
  TOO_SLOW,
  TOO_LARGE,
  CONDITION_UNMET,
  /** The condition failed because of a write that was not confirmed in time. */
  CONDITION_UNCERTAIN,
  /** This node did not reach the read's {@code min_version} in time. */
  NOT_REACHED,
  UNSUPPORTED,
  /** The state of the cluster or of a counter does not allow the request. */
  CONFLICT,
  /** This node no longer has the writes that a watch would start from. */
  GONE,
  SEQUENCE_SUPERSEDED,
  SEQUENCE_EXPIRED,
  SEQUENCE_AHEAD,
  SEQUENCE_UNSUPPORTED,
  TOO_MANY_WAITING,
  TOO_FEW_CONNECTED,
  STORE_FULL,
  DISK_FULL,
  /** The memory budget for request bodies is exhausted. */
  BODIES_FULL,
  /** The memory budget for unread responses is exhausted. */
  ANSWERS_FULL,
  NOT_LEADING,
  /** The leader has no valid read lease and cannot serve confirmed reads. */
  NO_LEASE,
  /** A follower that has not caught up. */
  NOT_LEVEL,
  UNAVAILABLE;

  /** Returns the outcome under which a code is counted. Several codes may share one. */
  public static RequestOutcome of(ErrorCode code) {
    return switch (code) {
      case BAD_REQUEST,
          METHOD_NOT_ALLOWED,
          EXPECTATION_FAILED,
          TLS_REQUIRED,
          IDEMPOTENCY_KEY_REUSED ->
          BAD_REQUEST;
      case NOT_FOUND, NO_SUCH_KEY, NO_SUCH_WRITE -> NOT_FOUND;
      case TOO_SLOW -> TOO_SLOW;
      case TOO_LARGE, RESULTS_TOO_LARGE, TOO_MANY_LEASED_KEYS, URI_TOO_LONG, HEADERS_TOO_LARGE ->
          TOO_LARGE;
      case UNSUPPORTED -> UNSUPPORTED;
      case UNAUTHENTICATED -> UNAUTHENTICATED;
      case FORBIDDEN -> FORBIDDEN;
      case NOT_A_NUMBER, OVERFLOW, LEASE_CONFLICT, CONFLICT -> CONFLICT;
      case REVISION_LOST, GONE -> GONE;
      case CONDITION_UNMET, NO_SUCH_LEASE, STILL_QUEUED -> CONDITION_UNMET;
      case CONDITION_UNCERTAIN -> CONDITION_UNCERTAIN;
      case EXPIRY_UNCONFIRMED,
          STARTING,
          NOT_READY,
          QUORUM_IMPOSSIBLE,
          QUEUE_TIMEOUT,
          CHANGE_UNCONFIRMED,
          TOO_MANY_CONNECTIONS,
          BUSY,
          TOO_MANY_WATCHES,
          WATCH_KEYS_FULL ->
          UNAVAILABLE;
      case SKIPPED, SLOW_READER, STOPPING, HELD_BACK -> OK;
      case SEQUENCE_SUPERSEDED -> SEQUENCE_SUPERSEDED;
      case SEQUENCE_EXPIRED -> SEQUENCE_EXPIRED;
      case SEQUENCE_AHEAD -> SEQUENCE_AHEAD;
      case SEQUENCE_UNSUPPORTED -> SEQUENCE_UNSUPPORTED;
      case TOO_MANY_IDEMPOTENCY_KEYS, TOO_MANY_WAITING, TOO_MANY_REQUESTS -> TOO_MANY_WAITING;
      case REDIRECTED -> REDIRECTED;
      case INTERNAL_ERROR -> FAILED;
      case NOT_LEADING -> NOT_LEADING;
      case NO_LEASE -> NO_LEASE;
      case NOT_LEVEL, REMOVED -> NOT_LEVEL;
      case TOO_FEW_CONNECTED -> TOO_FEW_CONNECTED;
      case OUTCOME_UNKNOWN -> UNKNOWN;
      case UNCONFIRMED -> UNCONFIRMED;
      case NOT_REACHED -> NOT_REACHED;
      case BODIES_FULL -> BODIES_FULL;
      case ANSWERS_FULL -> ANSWERS_FULL;
      case STORE_FULL -> STORE_FULL;
      case DISK_FULL -> DISK_FULL;
    };
  }

  /** Returns the outcome of a response without a code: a result, or a proxy's error. */
  public static RequestOutcome of(HttpResponseStatus status) {
    return switch (status.code()) {
      case 200 -> OK;
      case 304 -> NOT_MODIFIED;
      case 307 -> REDIRECTED;
      case 401 -> UNAUTHENTICATED;
      case 403 -> FORBIDDEN;
      case 404 -> NOT_FOUND;
      case 408 -> TOO_SLOW;
      case 409 -> CONFLICT;
      case 410 -> GONE;
      case 412 -> CONDITION_UNMET;
      case 413, 414, 431 -> TOO_LARGE;
      case 429 -> TOO_MANY_WAITING;
      case 500 -> FAILED;
      case 501 -> UNSUPPORTED;
      case 503 -> UNAVAILABLE;
      case 504 -> UNCONFIRMED;
      case 507 -> STORE_FULL;
      default -> BAD_REQUEST;
    };
  }

  /** Whether the request was rejected: it changed nothing and returned no result. */
  public boolean isRefusal() {
    return compareTo(REDIRECTED) >= 0;
  }

  /** Returns the metric label value. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the outcome label for a write, in the API's terms. */
  public String writeLabel() {
    return switch (this) {
      case OK -> "confirmed";
      case UNCONFIRMED -> "unconfirmed";
      case UNKNOWN, FAILED -> "unknown";
      default -> "not_applied";
    };
  }

  /** Returns the outcome label for a read. */
  public String readLabel() {
    return switch (this) {
      case OK -> "found";
      case NOT_MODIFIED -> "not_modified";
      case NOT_FOUND -> "not_found";
      case FAILED -> "failed";
      default -> "refused";
    };
  }
}
