package io.quorate.http.keys.read;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;

/**
 * Passes a read or a listing to the leader, and names its consistency. Otherwise a node of release
 * 1.6 that no longer leads would serve the read from its own data.
 */
public record ReadAtLeader(Action toLeader) implements Action {

  @Override
  public void handle(Exchange exchange) {
    Query query = exchange.query();
    if (!query.has(QueryParameter.CONSISTENCY)) {
      exchange.setQuery(query.with(QueryParameter.CONSISTENCY, "confirmed"));
    }
    toLeader.handle(exchange);
  }
}
