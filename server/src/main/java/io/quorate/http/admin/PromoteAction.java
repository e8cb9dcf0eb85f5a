package io.quorate.http.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.Replica;
import java.util.concurrent.TimeUnit;

/** Makes this node the leader. */
public final class PromoteAction implements Action {

  /** Default timeout of a promotion. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Replica replica;

  public PromoteAction(Replica replica) {
    this.replica = replica;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    boolean force = Parameters.flag(exchange.query(), "force", errors);
    long timeoutNanos = Parameters.timeoutNanos(exchange.query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.respond(
          exchange,
          replica.node().promote(force, timeoutNanos),
          result -> toResponse(exchange, result));
    }
  }

  private static Response toResponse(Exchange exchange, ClusterChangeResult result) {
    if (result instanceof ClusterChangeResult.Promoted done) {
      return Response.json(json(done));
    }
    if (result instanceof ClusterChangeResult.Refused refused) {
      return exchange.refusal(refusal(refused));
    }
    if (result instanceof ClusterChangeResult.TimedOut timedOut) {
      // The promotion may still complete.
      return Problem.unavailable(timedOut.reason()).outcome(Problem.Outcome.UNKNOWN).toResponse();
    }
    throw new IllegalStateException("unexpected result of a promotion: " + result);
  }

  /** Maps a rejected promotion, switchover or membership change to a 409. */
  static Problem refusal(ClusterChangeResult.Refused refused) {
    Problem problem = Problem.of(HttpResponseStatus.CONFLICT, refused.reason());
    return refused.needed() == 0
        ? problem
        : problem.number("grants", refused.votes()).number("needed", refused.needed());
  }

  private static byte[] json(ClusterChangeResult.Promoted done) {
    return JsonText.object(
        json -> {
          json.writeStringField("id", done.id());
          json.writeNumberField("epoch", done.epoch());
          json.writeNumberField("base_version", done.baseVersion());
          json.writeBooleanField("unclean", done.unclean());
        });
  }
}
