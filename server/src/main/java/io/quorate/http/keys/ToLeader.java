package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderSearch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Redirects leader-only requests from a follower to the leader. During a leader change, the request
 * waits for the next leader.
 */
public final class ToLeader implements Action {

  private final FollowerReplica follower;
  private final LeaderSearch search;

  public ToLeader(FollowerReplica follower) {
    this.follower = follower;
    this.search = follower.node().leaderSearch();
  }

  @Override
  public void handle(Exchange exchange) {
    Response immediate = refusedWithoutBody(exchange);
    if (immediate != null) {
      exchange.respond(immediate);
      return;
    }
    // The leader rejects an invalid timeout, so errors are ignored here.
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.query(), follower.defaultTimeoutNanos(), new Faults());
    AsyncResponse.answer(exchange, search.await(timeoutNanos), found -> redirect(exchange, found));
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    Optional<LeaderAddress> found = search.found();
    return found.isEmpty() && search.isPromising() ? null : redirect(exchange, found);
  }

  private Response redirect(Exchange exchange, Optional<LeaderAddress> found) {
    if (found.isEmpty()) {
      return unknown(exchange, follower);
    }
    String url = found.get().forClients();
    return exchange.refusal(
        Problem.of(
                HttpResponseStatus.TEMPORARY_REDIRECT,
                "this node is a follower; the leader is at " + url)
            .header(HttpHeaderNames.LOCATION, exchange.at(url)));
  }

  /** Returns the 503 of a node that knows of no leader. */
  public static Response unknown(Exchange exchange, FollowerReplica follower) {
    return exchange.refusal(
        Problem.unavailable(
                "this node is not the leader and knows of no leader: "
                    + follower.unready().orElse("it is searching for one"))
            .counted(RequestOutcome.NOT_LEADING));
  }
}
