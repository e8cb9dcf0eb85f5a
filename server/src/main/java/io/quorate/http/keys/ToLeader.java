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
 * A follower's answer to what only the leader can serve: a redirect to the leader. While the
 * leadership changes hands, the request waits for the next leader.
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
    Response known = refusedWithoutBody(exchange);
    if (known != null) {
      exchange.respond(known);
      return;
    }
    // A wrong timeout is for the leader to refuse.
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.query(), follower.defaultTimeoutNanos(), new Faults());
    AsyncResponse.answer(exchange, search.await(timeoutNanos), found -> answer(exchange, found));
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    Optional<LeaderAddress> found = search.found();
    return found.isEmpty() && search.isPromising() ? null : answer(exchange, found);
  }

  private Response answer(Exchange exchange, Optional<LeaderAddress> found) {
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

  /** Refuses a request because this node knows of no leader. */
  public static Response unknown(Exchange exchange, FollowerReplica follower) {
    return exchange.refusal(
        Problem.unavailable(
                "this node does not lead, and does not know of a leader: "
                    + follower.unready().orElse("it is looking for one"))
            .counted(RequestOutcome.NOT_LEADING));
  }
}
