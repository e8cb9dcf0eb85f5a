package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/** Handles the requests for one method and path. Called on the connection's event loop. */
public interface Action {

  /** Handles a complete request. Must respond exactly once, now or later. */
  void handle(Exchange exchange);

  /** Called from time to time while a body arrives slowly. */
  default void onBodyProgress() {}

  /** Whether this action needs the body of a request with these headers, if the route has one. */
  default boolean readsBody(HttpHeaders headers) {
    return true;
  }

  /** Returns the rejection that the head alone justifies, or null if the body is needed. */
  default @Nullable Response earlyRejection(Exchange exchange) {
    return null;
  }

  /** An action that rejects or redirects every request. */
  interface Refusing extends Action {
    Response refusal(Exchange exchange);

    @Override
    default void handle(Exchange exchange) {
      exchange.respond(refusal(exchange));
    }

    @Override
    default Response earlyRejection(Exchange exchange) {
      return refusal(exchange);
    }
  }
}
