package io.quorate.http.page;

import io.quorate.access.Credentials;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.EmptyBodyParts;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.watch.WatchAction;
import io.quorate.http.watch.WatchLimiter;
import io.quorate.replication.api.LeaderReplica;

/**
 * Streams the leader's live statistics as server-sent events, until the client disconnects or the
 * leader changes.
 */
public final class FiguresAction implements Action {

  private final LeaderReplica leader;
  private final Credentials credentials;
  private final WatchLimiter limiter;

  /**
   * @param limiter shared with watches
   */
  public FiguresAction(LeaderReplica leader, Credentials credentials, WatchLimiter limiter) {
    this.leader = leader;
    this.credentials = credentials;
    this.limiter = limiter;
  }

  @Override
  public void handle(Exchange exchange) {
    if (exchange.request().isHead()) {
      exchange.respond(WatchAction.events(EmptyBodyParts.INSTANCE));
      return;
    }
    AsyncResponse.then(
        exchange,
        limiter.acquire(),
        acquired ->
            acquired.ifPresentOrElse(
                permit ->
                    exchange.respond(
                        WatchAction.events(
                            new FigureEvents(leader, credentials, exchange, permit))),
                () ->
                    exchange.refuse(
                        Problem.of(ErrorCode.TOO_MANY_WATCHES, "too many watches are open"))));
  }
}
