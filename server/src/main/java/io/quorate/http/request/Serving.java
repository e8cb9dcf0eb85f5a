package io.quorate.http.request;

import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Routes;
import org.jspecify.annotations.Nullable;

/**
 * Holds the routes of the node's current role. They are looked up once per request, so a single
 * role handles a request from start to finish.
 */
public final class Serving {

  /** The routes of one role and their fast-path decoder. */
  public record Part(Routes routes, PlainRequests plainRequests) {

    public static Part of(Routes routes, HttpOptions options) {
      return new Part(routes, PlainRequests.of(routes, options));
    }
  }

  /** Null until the first routes are set. */
  private volatile @Nullable Part active;

  /** Serves nothing yet. */
  public Serving() {}

  public Serving(Part active) {
    this.active = active;
  }

  /** Uses these routes for all new requests. Thread-safe. */
  public synchronized void become(Part next) {
    active = next;
  }

  /** Sets these routes only if none are set yet. */
  public synchronized void begin(Part first) {
    if (active == null) {
      active = first;
    }
  }

  public Part now() {
    Part current = active;
    if (current == null) {
      throw new IllegalStateException("accepted a connection before there is anything to serve");
    }
    return current;
  }
}
