package io.quorate.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One request with all of its attempts, for a {@link ClientListener}.
 *
 * @param duration includes pauses, and the wait for earlier writes of the same keys
 * @param attempts how many times the request was given to a node; 0 if none was found
 * @param failure empty after a success. A key that is absent is no failure
 * @param context what {@link ClientListener#captureContext} has returned
 */
public record CallReport(
    Kind kind,
    Instant start,
    Duration duration,
    int attempts,
    Optional<Throwable> failure,
    Optional<Object> context) {
  /** What a call requests. Later releases may add constants. */
  public enum Kind {
    GET,
    PUT,
    DELETE,
    INCREMENT,
    /** Also {@code getAll}, and the commit of a transaction. */
    BATCH,
    /** One step of up to 1,000 keys. */
    DELETE_PREFIX,
    /** One page. */
    LIST,
    LOOK_UP,
    /** One poll of a wait for a lock. */
    LOCK,
    /** Of a time to live, or the client's own request to keep a lock or a lease. */
    RENEWAL,
    /** Until the watch is open. */
    WATCH,
    /** Until the download begins. */
    SNAPSHOT,
    STATUS
  }

  /** How a call has ended. */
  public enum Outcome {
    SUCCESS,
    /** With a {@link ConditionFailedException}. */
    CONDITION_FAILED,
    /** With a {@link RejectedException} or a {@link HistoryGoneException}. */
    REJECTED,
    /** With an {@link UnavailableException}, as after a timeout or a cancellation. */
    UNAVAILABLE,
    /** With an {@link UnknownOutcomeException}, or an unexpected one. */
    UNKNOWN
  }

  /** The class of the {@link #failure}, with few enough values for the label of a metric. */
  public Outcome outcome() {
    Throwable cause = failure.orElse(null);
    if (cause == null) {
      return Outcome.SUCCESS;
    } else if (cause instanceof ConditionFailedException) {
      return Outcome.CONDITION_FAILED;
    } else if (cause instanceof UnavailableException) {
      return Outcome.UNAVAILABLE;
    }
    return cause instanceof NotAppliedException ? Outcome.REJECTED : Outcome.UNKNOWN;
  }
}
