package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.keys.ToLeader;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.replication.api.FollowerReplica;
import org.jspecify.annotations.Nullable;

/**
 * A follower's answer to what only the leader can serve, for clients that cannot follow a redirect:
 * it carries the request to the leader, and the answer back.
 */
public final class ForwardToLeader implements Action {

  private final FollowerReplica follower;
  private final ToLeader redirect;
  private final LeaderConnections connections;
  private final ReceivedBytes bodies;

  /**
   * @param bodies memory for the bodies of the requests that are being carried
   */
  public ForwardToLeader(
      FollowerReplica follower, LeaderConnections connections, ReceivedBytes bodies) {
    this.follower = follower;
    this.redirect = new ToLeader(follower);
    this.connections = connections;
    this.bodies = bodies;
  }

  @Override
  public void handle(Exchange exchange) {
    if (ForwardedHeaders.areIn(exchange.headers())) {
      redirect.handle(exchange); // so that no request goes round in circles
      return;
    }
    if (!bodies.reserve(exchange.body().length)) {
      exchange.respond(BodyLimitHandler.overBudget(exchange));
      return;
    }
    // A wrong timeout is for the leader to refuse.
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.query(), follower.defaultTimeoutNanos(), new Faults());
    long now = System.nanoTime();
    long takenNanos = exchange.takenNanos(now);
    new ForwardedRequest(
            exchange, takenNanos + timeoutNanos, takenNanos != now, follower, connections, bodies)
        .find();
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    return ForwardedHeaders.areIn(exchange.headers()) ? redirect.refusedWithoutBody(exchange) : null;
  }
}
