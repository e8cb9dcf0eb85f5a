package io.quorate.http.forward;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.quorate.core.view.LeaderAddress;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderSearch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Redirects leader-only requests from a follower to the leader. During a leader change, the request
 * waits for the next leader.
 */
public final class RedirectToLeader implements Action {

  private final FollowerReplica follower;
  private final LeaderSearch search;

  public RedirectToLeader(FollowerReplica follower) {
    this.follower = follower;
    this.search = follower.node().leaderSearch();
  }

  @Override
  public void handle(Exchange exchange) {
    Response immediate = earlyRejection(exchange);
    if (immediate != null) {
      exchange.respond(immediate);
      return;
    }
    // The leader rejects an invalid timeout, so errors are ignored here.
    long timeoutNanos =
        Parameters.timeoutNanos(
            exchange.request().query(), follower.defaultTimeoutNanos(), new ValidationErrors());
    AsyncResponse.afterWait(
        exchange,
        0,
        () -> search.await(timeoutNanos),
        found -> exchange.respond(redirect(exchange, found)));
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    Optional<LeaderAddress> found = search.found();
    return found.isEmpty() && search.expectsLeader() ? null : redirect(exchange, found);
  }

  private Response redirect(Exchange exchange, Optional<LeaderAddress> found) {
    if (found.isEmpty()) {
      return noLeader(exchange, follower);
    }
    String url = found.get().clientUrl();
    return exchange.refusal(
        Problem.of(ErrorCode.REDIRECTED, "this node is a follower; the leader is at " + url)
            .header(HttpHeaderNames.LOCATION, exchange.locationAt(url)));
  }

  /** Returns the 503 of a node that knows of no leader. */
  public static Response noLeader(Exchange exchange, FollowerReplica follower) {
    return exchange.refusal(
        Problem.of(
            ErrorCode.NOT_LEADING,
            "this node is not the leader and knows of no leader: "
                + follower.notReadyReason().orElse("it is searching for one")));
  }
}
