package io.quorate.http.keys.write;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.core.data.Refusal;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.QueryParameter;
import io.quorate.replication.api.FollowerReplica;
import org.jspecify.annotations.Nullable;

/** Passes a PUT on to the leader, unless that would ignore its lease and keep the value forever. */
public record FollowerPut(FollowerReplica follower, Action toLeader) implements Action {

  @Override
  public void handle(Exchange exchange) {
    if (wouldLoseLease(exchange)) {
      exchange.refuse(unsupported(exchange));
    } else {
      toLeader.handle(exchange);
    }
  }

  @Override
  public boolean readsBody(HttpHeaders headers) {
    return toLeader.readsBody(headers);
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    return wouldLoseLease(exchange)
        ? exchange.refusal(unsupported(exchange))
        : toLeader.earlyRejection(exchange);
  }

  private boolean wouldLoseLease(Exchange exchange) {
    return exchange.query().has(QueryParameter.LEASE) && follower.leaderLacksLeases();
  }

  private static Problem unsupported(Exchange exchange) {
    return WriteResponses.refused(Refusal.unsupported("leases"), exchange, false);
  }
}
