package io.quorate.http.keys.list;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.replication.api.BodyParts;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the costly steps of listings and counts within the budget of their event loop. */
final class ListingTurns {
  private static final int READ = 0;

  /** Goes first, so that few pages are in memory however many requests wait. */
  private static final int ENCODE = 1;

  private ListingTurns() {}

  /** Reads a page in its turn, or refuses the request if it has to wait and memory is short. */
  static void read(Exchange exchange, KeyListRequest request, Runnable reading) {
    TurnQueue queue = exchange.listings();
    CompletableFuture<Runnable> turn = new CompletableFuture<>();
    Runnable step = () -> turn.complete(reading);
    Consumer<Runnable> run = Runnable::run;
    if (queue.isFree()) {
      AsyncResponse.then(exchange, turn, run);
      queue.submit(READ, step);
      return;
    }
    AsyncResponse.afterWait(
        exchange,
        request.range().heapBytes(),
        () -> {
          TurnQueue.Step waiting = queue.submit(READ, step);
          exchange.whenDropped(
              () -> {
                waiting.cancel();
                turn.cancel(false);
              });
          return turn;
        },
        run);
  }

  /** A streamed body, each of whose pieces is encoded in its turn. */
  record Body(TurnQueue queue, Iterator<byte[]> pieces, long retainedBytes) implements BodyParts {
    @Override
    public CompletionStage<@Nullable ByteBuf> next() {
      if (!pieces.hasNext()) {
        return CompletableFuture.completedFuture(null);
      }
      return CompletableFuture.<@Nullable ByteBuf>supplyAsync(
          () -> Unpooled.wrappedBuffer(pieces.next()), step -> queue.submit(ENCODE, step));
    }

    @Override
    public void close() {}
  }
}
