package io.quorate.http.page;

import io.quorate.access.Credentials;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.NoParts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.watch.WatchAction;
import io.quorate.http.watch.WatchLimiter;
import io.quorate.replication.api.LeaderReplica;

/**
 * Sends the leader's figures as server-sent events, until the client goes or the leader changes.
 */
public final class FiguresAction implements Action {

  private final LeaderReplica leader;
  private final Credentials credentials;
  private final WatchLimiter places;

  /**
   * @param places shared with watches
   */
  public FiguresAction(LeaderReplica leader, Credentials credentials, WatchLimiter places) {
    this.leader = leader;
    this.credentials = credentials;
    this.places = places;
  }

  @Override
  public void handle(Exchange exchange) {
    if (exchange.isHead()) {
      exchange.respond(WatchAction.events(NoParts.INSTANCE));
      return;
    }
    AsyncResponse.then(
        exchange,
        places.take(),
        taken ->
            taken.ifPresentOrElse(
                place ->
                    exchange.respond(
                        WatchAction.events(new FigureEvents(leader, credentials, exchange, place))),
                () -> exchange.refuse(Problem.unavailable("too many watches are open"))));
  }
}
