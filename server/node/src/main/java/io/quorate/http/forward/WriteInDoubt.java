package io.quorate.http.forward;

import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;

/**
 * Keeps a connection's writes from passing one that this node has given up on. That write may still
 * be on its way, or in the leader's queue, and would overwrite them after their confirmation.
 */
final class WriteInDoubt {

  static final String REASON = "has not responded to another write of this connection";

  private WriteInDoubt() {}

  /** Whether the request must be refused. A renewal may overtake, so that its lock survives. */
  static boolean blocks(Exchange exchange) {
    return exchange.traffic().hasWriteInDoubt() && exchange.request().keepsWriteOrder();
  }

  static void refuse(Exchange exchange) {
    exchange.refuse(
        Problem.of(
            ErrorCode.NOT_LEADING,
            "the leader " + REASON + ", which could overwrite this one; reconnect and retry"));
  }
}
