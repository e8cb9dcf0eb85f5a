package io.quorate.http.keys;

import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import org.jspecify.annotations.Nullable;

/** The client of a write, answered once its outcome is known. Owned by the leader's loop. */
final class WritingClient implements Waiter {

  /** The words of the answer, which depend on the kind of request. */
  interface Words {

    /** The body of the answer once the quorum has the write. */
    byte[] confirmed(Write write);

    /** Why nothing was written. */
    Problem refused(Refusal refusal, Exchange exchange);
  }

  private final Exchange exchange;
  private final Words words;
  private final HttpCounts counts;
  private final long takenNanos;

  /** Takes the request up again if this node no longer leads; null if its client is redirected. */
  private final @Nullable Runnable again;

  private boolean repeats;

  /**
   * @param takenNanos when the write was taken up
   * @param presentRole takes a request up again in a later role of this node; null if clients are
   *     redirected
   */
  WritingClient(
      Exchange exchange,
      Words words,
      HttpCounts counts,
      long takenNanos,
      @Nullable Action presentRole) {
    this.exchange = exchange;
    this.words = words;
    this.counts = counts;
    this.takenNanos = takenNanos;
    this.again = presentRole == null ? null : again(exchange, takenNanos, presentRole);
  }

  private static Runnable again(Exchange exchange, long takenNanos, Action presentRole) {
    byte[] body = exchange.body();
    return () -> {
      exchange.body(body);
      exchange.waitsSince(takenNanos);
      presentRole.handle(exchange);
    };
  }

  @Override
  public void repeats() {
    repeats = true;
  }

  @Override
  public void completed(Write write, Waiter.Outcome answer) {
    counts.written(write.required(), System.nanoTime() - takenNanos);
    var response = WriteResponses.answered(write, answer, words);
    exchange.respond(repeats ? response.with(WriteResponses.REPLAYED) : response);
  }

  @Override
  public void refused(Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.MOVED && again != null) {
      exchange.loop().execute(again);
    } else {
      exchange.refuse(words.refused(refusal, exchange));
    }
  }
}
