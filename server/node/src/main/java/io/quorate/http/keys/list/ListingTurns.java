package io.quorate.http.keys.list;

import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.TurnQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads the pages of listings and counts within the budget of their event loop. */
final class ListingTurns {
  private static final int READ = 0;

  private ListingTurns() {}

  /** Reads a page in its turn, or refuses the request if it has to wait and memory is short. */
  static void read(Exchange exchange, KeyListRequest request, Runnable reading) {
    TurnQueue queue = exchange.turns().listings();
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
}
