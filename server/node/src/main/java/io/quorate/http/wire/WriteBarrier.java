package io.quorate.http.wire;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Workload;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of a connection's writes where the core's queue cannot.
 *
 * <ul>
 *   <li>A waiting write joins the lines of its keys at once, and would pass an earlier write that
 *       waits for a leader or for capacity.
 *   <li>A delete by prefix first lists the confirmed keys. It would miss the key of an earlier
 *       write, and could delete that of a later one.
 * </ul>
 *
 * <p>The connection is still read while writes are held, so that renewals overtake them. A held
 * write has no timer, because its response has to follow those that it waits for. Owned by the
 * connection's event loop.
 */
final class WriteBarrier {

  private record Held(Exchange exchange, Runnable releaseMemory) {}

  /** Oldest first. Bounded by the connection's pending requests. */
  private final ArrayDeque<Held> held = new ArrayDeque<>(0);

  /** The connection's latest delete by prefix, until it is seen to have a response. */
  private @Nullable Exchange prefixDelete;

  boolean isEmpty() {
    return held.isEmpty();
  }

  /** Whether a new request has to be held. */
  boolean blocks(Exchange exchange) {
    return (!held.isEmpty() || awaitsResponses(exchange)) && isOrdered(exchange);
  }

  /**
   * A route that has discarded a write's body only redirects it. If the write were held, this node
   * might become the leader, and store an empty value.
   */
  static boolean isOrdered(Exchange exchange) {
    Workload workload = exchange.match().workload();
    boolean needsBody = workload == Workload.VALUE || workload == Workload.ITEMS;
    return exchange.request().keepsWriteOrder()
        && !(needsBody && exchange.match().budget() == null);
  }

  /** Holds a request, and charges it to the budget of waits. Its timeout runs meanwhile. */
  void hold(Exchange exchange, Runnable onStop) {
    exchange.markWaitStart(System.nanoTime());
    var waiting = new Held(exchange, exchange.waits().charge(exchange, exchange.body().length));
    held.add(waiting);
    exchange.whenDropped(
        () -> remove(waiting),
        () -> {
          remove(waiting);
          onStop.run();
        });
  }

  /** Takes the oldest held request if it may start now; otherwise returns null. */
  @Nullable Exchange release() {
    Held oldest = held.peek();
    if (oldest == null || awaitsResponses(oldest.exchange())) {
      return null;
    }
    remove(oldest);
    return oldest.exchange();
  }

  /** Call this for each request that passes the barrier. */
  void onStarted(Exchange exchange) {
    if (isPrefixDelete(exchange)) {
      prefixDelete = exchange;
    }
  }

  private boolean awaitsResponses(Exchange exchange) {
    if (prefixDelete != null && prefixDelete.response() != null) {
      prefixDelete = null;
    }
    if (isPrefixDelete(exchange) || exchange.request().isWaitingWrite()) {
      return exchange.followsPendingWrite();
    }
    return prefixDelete != null;
  }

  private void remove(Held waiting) {
    held.remove(waiting);
    waiting.exchange().whenDropped(() -> {});
    waiting.releaseMemory().run();
  }

  private static boolean isPrefixDelete(Exchange exchange) {
    return exchange.match().workload() == Workload.PAGE;
  }
}
