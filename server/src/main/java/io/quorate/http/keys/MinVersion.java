package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Reached;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.replication.api.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Makes a read wait until this node has the version that it asks for. */
final class MinVersion {

  private MinVersion() {}

  /** Answers the read once this node has its {@code min_version}, or at once if it has none. */
  static void answer(
      Exchange exchange, Replica replica, ReadRequest read, Supplier<Response> reading) {
    if (read.minVersion().isEmpty()) {
      exchange.respond(reading.get());
      return;
    }
    Revision token = read.minVersion().get();
    long now = System.nanoTime();
    long leftNanos = Math.max(0, read.timeoutNanos() - (now - exchange.takenNanos(now)));
    CompletableFuture<Reached> awaited = replica.node().awaitVersion(token, leftNanos);
    exchange.whenDropped(() -> awaited.cancel(false));
    AsyncResponse.answer(
        exchange,
        awaited,
        reached -> reached == Reached.YES ? reading.get() : missing(reached, token).toResponse());
  }

  private static Problem missing(Reached reached, Revision token) {
    if (reached == Reached.LOST) {
      return Problem.of(
          HttpResponseStatus.GONE,
          "min_version="
              + token
              + " was lost when the cluster was restored from an older backup; read without it");
    }
    return reached == Reached.TOO_MANY_WAIT
        ? Problem.unavailable("too many reads are waiting for a min_version already")
        : Problem.of(
                HttpResponseStatus.GATEWAY_TIMEOUT,
                "this node did not reach min_version=" + token + " in time")
            .counted(RequestOutcome.NOT_REACHED);
  }
}
