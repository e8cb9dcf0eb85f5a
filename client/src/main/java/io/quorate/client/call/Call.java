package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.QuorateException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request through all of its attempts, without any I/O. Either the {@link Caller} runs it on
 * the calling thread, or a {@link CallTask} on the event loop. A method ends the call by throwing a
 * {@link QuorateException}.
 */
public interface Call<T> {
  CallGroup group();

  CallReport.Kind kind();

  /** The keys that the call writes; null if it may write any. */
  default @Nullable List<String> keys() {
    return List.of();
  }

  /** The size of the request's body. */
  default int bytes() {
    return 0;
  }

  /** The call as an item of a list of writes; null if it needs a request of its own. */
  default @Nullable ListItem<T> item() {
    return null;
  }

  /** Whether nobody wants the result any more. */
  default boolean isAbandoned() {
    return false;
  }

  /** Whether the last {@link #request} must be built again, unless it has been sent. */
  default boolean isOutdated() {
    return false;
  }

  /** Whether the first attempt goes to a follower. */
  default boolean prefersFollower() {
    return false;
  }

  /** Called once before the first attempt. {@link #end} follows in any case. */
  default void begin() {}

  /**
   * Ends the call if no node could serve it any more. Called before the search for a node, which
   * may be slow.
   */
  default void checkSendable() {}

  /** The request of the attempt that has just begun. */
  Request request(Attempts attempts);

  /** Whether the last {@link #request} may be sent again if its response is lost. */
  default boolean isRepeatable() {
    return true;
  }

  /** How long a node may hold the last {@link #request} before its timeout begins. */
  default Duration maxWait() {
    return Duration.ZERO;
  }

  /** Returns the result, or null if another attempt is needed. */
  @Nullable T onResponse(Response response, Attempts attempts);

  /** Called when an attempt has ended without a response. */
  default void onFailure(IOException failure) {}

  /** What the application gets if the call ends for this reason. */
  default QuorateException outcome(QuorateException reason) {
    return reason;
  }

  default void end() {}
}
