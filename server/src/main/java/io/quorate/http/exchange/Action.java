package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/** Answers the requests of one method on one path. Called on the connection's loop. */
public interface Action {

  /** Answers a complete request, now or later, exactly once. */
  void handle(Exchange exchange);

  /** Whether it reads the body of a request with these fields, if its route takes one. */
  default boolean readsBody(HttpHeaders headers) {
    return true;
  }

  /** The refusal that this request gets whatever its body is; null if that depends on the body. */
  default @Nullable Response refusedWithoutBody(Exchange exchange) {
    return null;
  }

  /** An action that refuses or redirects every request. */
  interface Refusing extends Action {
    Response refusal(Exchange exchange);

    @Override
    default void handle(Exchange exchange) {
      exchange.respond(refusal(exchange));
    }

    @Override
    default Response refusedWithoutBody(Exchange exchange) {
      return refusal(exchange);
    }
  }
}
