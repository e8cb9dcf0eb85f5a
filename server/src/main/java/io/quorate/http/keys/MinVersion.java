package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.data.Revision;
import io.quorate.core.response.VersionWaitOutcome;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.replication.api.Replica;
import java.util.concurrent.CompletableFuture;

/** Delays a read until this node has reached its {@code min_version}. */
final class MinVersion {

  private MinVersion() {}

  /**
   * Runs the read once this node has reached {@code min_version}, or immediately if none is given.
   */
  static void whenReached(Exchange exchange, Replica replica, ReadRequest read, Runnable reading) {
    if (read.minVersion().isEmpty()) {
      reading.run();
      return;
    }
    Revision revision = read.minVersion().get();
    long now = System.nanoTime();
    long remainingNanos = Math.max(0, read.timeoutNanos() - (now - exchange.startNanos(now)));
    CompletableFuture<VersionWaitOutcome> awaited =
        replica
            .node()
            .awaitVersion(revision, remainingNanos, exchange.heapBytes() + read.heapBytes());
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
          HttpResponseStatus.GONE,
          "min_version="
              + revision
              + " was lost when the cluster was restored from an older backup; read without it");
    }
    return reached == VersionWaitOutcome.TOO_MANY_WAITERS
        ? Problem.unavailable("too many reads are waiting for a min_version already")
        : Problem.of(
                HttpResponseStatus.GATEWAY_TIMEOUT,
                "this node did not reach min_version=" + revision + " in time")
            .countedAs(RequestOutcome.NOT_REACHED);
  }
}
