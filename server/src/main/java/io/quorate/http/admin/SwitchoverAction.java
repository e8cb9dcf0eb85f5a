package io.quorate.http.admin;

import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.LeaderReplica;
import java.util.concurrent.TimeUnit;

/** Transfers leadership to a follower. */
public final class SwitchoverAction implements Action {

  /** Default timeout of a switchover. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LeaderReplica leader;

  public SwitchoverAction(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    String to = exchange.query().parameter("to", errors);
    if (to.isEmpty()) {
      errors.badRequest("to is missing; it takes the id or the URL of a follower");
    }
    long timeoutNanos = Parameters.timeoutNanos(exchange.query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.respond(
          exchange,
          leader.switchOver(to, timeoutNanos),
          result -> toResponse(exchange, to, result));
    }
  }

  private static Response toResponse(Exchange exchange, String to, ClusterChangeResult result) {
    if (result instanceof ClusterChangeResult.Transferred moved) {
      return Response.json(json(moved));
    }
    if (result instanceof ClusterChangeResult.Refused refused) {
      return exchange.refusal(PromoteAction.refusal(refused));
    }
    if (result instanceof ClusterChangeResult.TimedOut timedOut) {
      return Problem.unavailable(timedOut.reason()).outcome(Problem.Outcome.UNKNOWN).toResponse();
    }
    if (result instanceof ClusterChangeResult.UnknownTarget unknown) {
      return exchange.refusal(
          Problem.badRequest("to=" + PercentEncoding.excerpt(to) + ": " + unknown.reason()));
    }
    throw new IllegalStateException("unexpected result of a switchover: " + result);
  }

  private static byte[] json(ClusterChangeResult.Transferred moved) {
    return JsonText.object(
        json -> {
          json.writeStringField("from", moved.from());
          json.writeStringField("to", moved.to());
          json.writeNumberField("epoch", moved.epoch());
          JsonText.millis(json, "paused_ms", moved.pausedNanos());
        });
  }
}
