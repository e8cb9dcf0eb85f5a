package io.quorate.client;

import io.quorate.client.call.Attempts;
import io.quorate.client.call.Call;
import io.quorate.client.call.CallGroup;
import io.quorate.client.call.DecodedResponse;
import io.quorate.client.call.ErrorCodes;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One poll of a write that waits in the leader's queue.
 *
 * <p>The write has no idempotency key, so that the leader revokes it if the connection breaks
 * during the grant. The call therefore ends with the first attempt whose outcome is unknown.
 */
record QueueCall(Call<WriteResult> write, Place place) implements Call<QueueCall.Result> {

  /** How a poll has ended. */
  sealed interface Result {}

  record Granted(WriteResult write) implements Result {}

  enum NotGranted implements Result {
    /** The place is reserved for the next poll. */
    STILL_QUEUED,
    /** The wait is over. */
    HELD,
    /** The leader has no place for another waiter. */
    QUEUE_FULL
  }

  /** What the polls of one wait share. */
  static final class Place {
    /** The longest {@code wait} that a node takes. Each poll starts it afresh. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final long startNanos = System.nanoTime();
    private final Duration wait;
    private final Duration poll;

    /** Empty until a node has named one. */
    private String ticket = "";

    Place(Duration wait, Duration poll) {
      this.wait = wait.isNegative() ? Duration.ZERO : wait;
      this.poll = poll;
    }

    /** What is left of the wait, but at most this much; zero once it is over. */
    Duration remaining(Duration max) {
      Duration left = wait.minusNanos(System.nanoTime() - startNanos);
      return left.isNegative() ? Duration.ZERO : Collections.min(List.of(left, max));
    }

    boolean isOver() {
      return remaining(MAX_WAIT).isZero();
    }
  }

  @Override
  public CallReport.Kind kind() {
    return CallReport.Kind.LOCK;
  }

  @Override
  public CallGroup group() {
    return CallGroup.WAITS;
  }

  @Override
  public Duration maxWait() {
    return place.remaining(place.poll);
  }

  @Override
  public Request request(Attempts attempts) {
    Request request =
        write
            .request(attempts)
            .withParameter("wait", roundedUp(place.remaining(Place.MAX_WAIT)))
            .withParameter("poll", roundedUp(place.poll));
    return place.ticket.isEmpty() ? request : request.withParameter("ticket", place.ticket);
  }

  private static String roundedUp(Duration time) {
    return Math.max(1, time.plusMillis(1).minusNanos(1).toMillis()) + "ms";
  }

  @Override
  public @Nullable Result onResponse(Response raw, Attempts attempts) {
    NotGranted refusal = raw.status() == 200 ? null : refusal(ResponseShape.WRITE.decode(raw));
    if (refusal != null) {
      return refusal;
    }
    WriteResult written = write.onResponse(raw, attempts);
    return written == null ? null : new Granted(written);
  }

  /** Null for a response that any write could get. */
  private @Nullable NotGranted refusal(DecodedResponse response) {
    JsonObject problem = response.json();
    if (!response.fromNode() || !problem.getString("outcome", "").equals("not_applied")) {
      return null;
    }
    place.ticket = problem.getString("ticket", place.ticket);
    return switch (response.status()) {
      case 412 ->
          response.hasCode(ErrorCodes.STILL_QUEUED) ? NotGranted.STILL_QUEUED : NotGranted.HELD;
      case 429 -> NotGranted.QUEUE_FULL;
      default -> null;
    };
  }

  @Override
  public void onFailure(IOException failure) {
    write.onFailure(failure);
  }
}
