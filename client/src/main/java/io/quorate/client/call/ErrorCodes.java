package io.quorate.client.call;

import io.quorate.client.http.Response;
import org.jspecify.annotations.Nullable;

/**
 * The codes by which the client decides. It treats any other code by the status of its response.
 */
public final class ErrorCodes {
  public static final String CONDITION_UNMET = "condition_unmet";
  public static final String HELD_BACK = "held_back";
  public static final String NOT_A_NUMBER = "not_a_number";
  public static final String NO_SUCH_KEY = "no_such_key";
  public static final String NO_SUCH_LEASE = "no_such_lease";
  public static final String NO_SUCH_WRITE = "no_such_write";
  public static final String OVERFLOW = "overflow";
  public static final String QUEUE_TIMEOUT = "queue_timeout";
  public static final String SEQUENCE_AHEAD = "sequence_ahead";
  public static final String SEQUENCE_EXPIRED = "sequence_expired";
  public static final String SEQUENCE_UNSUPPORTED = "sequence_unsupported";
  public static final String STILL_QUEUED = "still_queued";
  public static final String TOO_MANY_IDEMPOTENCY_KEYS = "too_many_idempotency_keys";
  public static final String TOO_MANY_WATCHES = "too_many_watches";
  public static final String UNAUTHENTICATED = "unauthenticated";

  private ErrorCodes() {}

  /** The code of an error response; null if it has none. */
  public static @Nullable String of(Response response) {
    return response.isProblem() ? response.json().getString("code") : null;
  }
}
