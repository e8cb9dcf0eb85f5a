package io.quorate.http.forward;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.keys.ToLeader;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests to the leader if their clients ask for that with {@code Follower-Writes:
 * forward}, as pages do: a browser follows no redirect to another node. Redirects all others.
 */
public final class AsAsked implements Action {

  private static final String FIELD = "follower-writes";

  private final ToLeader redirect;
  private final ForwardToLeader forward;

  public AsAsked(ToLeader redirect, ForwardToLeader forward) {
    this.redirect = redirect;
    this.forward = forward;
  }

  private static boolean asksToForward(HttpHeaders headers) {
    return headers.get(FIELD, "").strip().toLowerCase(Locale.ROOT).equals("forward");
  }

  private Action of(Exchange exchange) {
    return asksToForward(exchange.headers()) ? forward : redirect;
  }

  @Override
  public boolean readsBody(HttpHeaders headers) {
    return asksToForward(headers);
  }

  @Override
  public void handle(Exchange exchange) {
    of(exchange).handle(exchange);
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    return of(exchange).refusedWithoutBody(exchange);
  }
}
