package io.quorate.http.wire;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.exchange.Workload;
import java.util.Objects;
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
 * <p>A held write has no timer, because its response has to follow those that it waits for. Owned
 * by the connection's event loop.
 */
final class WriteBarrier {

  private record Held(Exchange exchange, Runnable releaseMemory) {}

  /** The connection's latest delete by prefix, until it is seen to have a response. */
  private @Nullable Exchange prefixDelete;

  /** Null unless a write waits for the responses of earlier ones. */
  private @Nullable Held held;

  /** Whether a write is held. No other request may be dispatched meanwhile. */
  boolean isHolding() {
    return held != null;
  }

  /** Whether the request may start now. If not, it is held for {@link #release}, or refused. */
  boolean admits(Exchange exchange) {
    if (!mustWait(exchange)) {
      if (isPrefixDelete(exchange)) {
        prefixDelete = exchange;
      }
      return true;
    }
    if (exchange.waits().admits(exchange)) {
      held = new Held(exchange, exchange.waits().charge(exchange, exchange.body().length));
      exchange.whenDropped(this::endHold, () -> refuseAtStop(exchange));
    } else {
      RequestDispatcher.refuse(exchange, WaitBudget.full());
    }
    return false;
  }

  /** Returns the held write if {@link #admits} would let it start now, and otherwise null. */
  @Nullable Exchange release() {
    Held waiting = held;
    if (waiting == null || mustWait(waiting.exchange())) {
      return null;
    }
    endHold();
    return waiting.exchange();
  }

  private boolean mustWait(Exchange exchange) {
    if (prefixDelete != null && prefixDelete.response() != null) {
      prefixDelete = null;
    }
    if (isPrefixDelete(exchange) || exchange.isWaitingWrite()) {
      return exchange.followsPendingWrite();
    }
    return prefixDelete != null && exchange.keepsWriteOrder();
  }

  private void refuseAtStop(Exchange exchange) {
    endHold();
    RequestDispatcher.refuse(exchange, RequestDispatcher.stopping());
  }

  private void endHold() {
    Held ended = Objects.requireNonNull(held);
    held = null;
    ended.exchange().whenDropped(() -> {});
    ended.releaseMemory().run();
  }

  private static boolean isPrefixDelete(Exchange exchange) {
    return exchange.match().workload() == Workload.PAGE;
  }
}
