package io.quorate.http.forward;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.replication.api.FollowerReplica;

/** Forwards a local read once this node has been removed, because its data is no longer updated. */
public record ForwardIfRemoved(FollowerReplica follower, Action local, Action forward)
    implements Action {

  @Override
  public void handle(Exchange exchange) {
    (follower.isRemoved() ? forward : local).handle(exchange);
  }
}
