package io.quorate.http.request;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Routes;
import org.jspecify.annotations.Nullable;

/**
 * Holds the routes of the node's current role. They are looked up once per request, and again for
 * one that has waited and that no role has taken yet.
 */
public final class CurrentRoutes {

  /** The routes of one role and their fast-path decoder. */
  public record RoleRoutes(Routes routes, FastPathDecoder fastPath) {

    public static RoleRoutes of(Routes routes, HttpOptions options) {
      return new RoleRoutes(routes, FastPathDecoder.of(routes, options));
    }
  }

  /** Null until the first routes are set. */
  private volatile @Nullable RoleRoutes active;

  /** Serves nothing yet. */
  public CurrentRoutes() {}

  public CurrentRoutes(RoleRoutes active) {
    this.active = active;
  }

  /** Uses these routes for all new requests. Thread-safe. */
  public synchronized void set(RoleRoutes next) {
    active = next;
  }

  /** Sets these routes only if none are set yet. */
  public synchronized void setIfAbsent(RoleRoutes first) {
    if (active == null) {
      active = first;
    }
  }

  /** Passes a complete request to the current role, whichever role it was matched in. */
  public void dispatch(Exchange exchange) {
    get().routes().match(exchange.request().route()).action().handle(exchange);
  }

  public RoleRoutes get() {
    RoleRoutes current = active;
    if (current == null) {
      throw new IllegalStateException("accepted a connection before there is anything to serve");
    }
    return current;
  }
}
