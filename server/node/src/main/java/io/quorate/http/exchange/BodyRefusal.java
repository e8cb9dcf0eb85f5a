package io.quorate.http.exchange;

import org.jspecify.annotations.Nullable;

/**
 * Refuses a body on a route with {@link Route.Body#REFUSED}. Every node checks this itself, because
 * a follower forwards no body that the route does not read.
 */
public record BodyRefusal(Action action) implements Action {

  public static final String DETAIL =
      "a PATCH of a key renews its time to live, and takes a ttl such as 30s and no body";

  @Override
  public void handle(Exchange exchange) {
    if (exchange.request().announcesBody()) {
      exchange.refuse(Problem.badRequest(DETAIL));
    } else {
      action.handle(exchange);
    }
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    return exchange.request().announcesBody()
        ? exchange.refusal(Problem.badRequest(DETAIL))
        : action.earlyRejection(exchange);
  }
}
