package io.quorate.http.forward;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a request to the leader if the client opts in with {@code Follower-Writes: forward}, and
 * redirects it otherwise. Web pages opt in, because browsers do not follow a redirect to another
 * node.
 */
public record ForwardOrRedirect(RedirectToLeader redirect, ForwardToLeader forward)
    implements Action {

  private static final String HEADER = "follower-writes";

  private static boolean wantsForwarding(HttpHeaders headers) {
    return headers.get(HEADER, "").strip().toLowerCase(Locale.ROOT).equals("forward");
  }

  private Action actionFor(Exchange exchange) {
    return wantsForwarding(exchange.request().headers()) ? forward : redirect;
  }

  @Override
  public boolean readsBody(HttpHeaders headers) {
    return wantsForwarding(headers);
  }

  @Override
  public void handle(Exchange exchange) {
    actionFor(exchange).handle(exchange);
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    return actionFor(exchange).earlyRejection(exchange);
  }
}
