package io.quorate.http.keys.read;

import io.quorate.core.data.Revision;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Replica;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Delays a read or a listing until this node has reached its {@code min_version}.
 *
 * @param minimum empty if the request has none
 * @param timeoutNanos how long to wait for that revision
 */
public record MinVersion(Optional<Revision> minimum, long timeoutNanos) {

  static final MinVersion NONE = new MinVersion(Optional.empty(), 0);

  static MinVersion of(Query query, long defaultTimeoutNanos, ValidationErrors errors) {
    long timeoutNanos = Parameters.timeoutNanos(query, defaultTimeoutNanos, errors);
    return new MinVersion(
        Parameters.revision(query, QueryParameter.MIN_VERSION, errors), timeoutNanos);
  }

  /** A listing without {@code min_version} accepts any {@code timeout}. */
  public static MinVersion ofListing(
      Query query, long defaultTimeoutNanos, ValidationErrors errors) {
    return query.has(QueryParameter.MIN_VERSION) ? of(query, defaultTimeoutNanos, errors) : NONE;
  }

  /**
   * Runs the read once this node has reached {@code min_version}, or immediately if none is given.
   *
   * @param parsedBytes the heap that {@code reading} retains beyond the exchange
   */
  public void whenReached(Exchange exchange, Replica replica, long parsedBytes, Runnable reading) {
    if (minimum.isEmpty()) {
      reading.run();
      return;
    }
    Revision revision = minimum.get();
    long now = System.nanoTime();
    long remainingNanos = Math.max(0, timeoutNanos - (now - exchange.startNanos(now)));
    CompletableFuture<VersionWaitOutcome> awaited =
        replica
            .node()
            .awaitVersion(revision, remainingNanos, exchange.request().heapBytes() + parsedBytes);
    exchange.whenDropped(() -> awaited.cancel(false));
    AsyncResponse.then(
        exchange,
        awaited,
        reached -> {
          if (reached == VersionWaitOutcome.REACHED) {
            reading.run();
          } else {
            exchange.respond(missing(reached, revision).toResponse());
          }
        });
  }

  private static Problem missing(VersionWaitOutcome reached, Revision revision) {
    if (reached == VersionWaitOutcome.LOST) {
      return Problem.of(
          ErrorCode.REVISION_LOST,
          "min_version="
              + revision
              + " was lost when the cluster was restored from an older backup; read without it");
    }
    return reached == VersionWaitOutcome.TOO_MANY_WAITERS
        ? Problem.of(ErrorCode.BUSY, "too many reads are waiting for a min_version already")
        : Problem.of(
            ErrorCode.NOT_REACHED, "this node did not reach min_version=" + revision + " in time");
  }
}
