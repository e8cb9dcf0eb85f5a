package io.quorate.http.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.Transition;
import java.util.concurrent.TimeUnit;

/** Makes this node the leader. */
public final class PromoteAction implements Action {

  /** How long it may take by default. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Replica replica;

  public PromoteAction(Replica replica) {
    this.replica = replica;
  }

  @Override
  public void handle(Exchange exchange) {
    Faults faults = new Faults();
    boolean force = Parameters.flag(exchange.query(), "force", faults);
    long timeoutNanos = Parameters.timeoutNanos(exchange.query(), DEFAULT_TIMEOUT_NANOS, faults);
    if (faults.any()) {
      exchange.refuse(faults);
    } else {
      AsyncResponse.answer(
          exchange, replica.node().promote(force, timeoutNanos), ended -> shown(exchange, ended));
    }
  }

  private static Response shown(Exchange exchange, Transition ended) {
    if (ended instanceof Transition.Done done) {
      return Response.json(json(done));
    }
    if (ended instanceof Transition.Refused refused) {
      return exchange.refusal(refusal(refused));
    }
    if (ended instanceof Transition.TimedOut timedOut) {
      // The promotion may still complete.
      return Problem.unavailable(timedOut.reason()).outcome(Problem.Outcome.UNKNOWN).toResponse();
    }
    throw new IllegalStateException("no end of a promotion: " + ended);
  }

  /** Also used for a switchover. */
  static Problem refusal(Transition.Refused refused) {
    Problem problem = Problem.of(HttpResponseStatus.CONFLICT, refused.reason());
    return refused.needed() == 0
        ? problem
        : problem.number("grants", refused.grants()).number("needed", refused.needed());
  }

  private static byte[] json(Transition.Done done) {
    return JsonText.object(
        json -> {
          json.writeStringField("id", done.id());
          json.writeNumberField("epoch", done.epoch());
          json.writeNumberField("base_version", done.baseVersion());
          json.writeBooleanField("unclean", done.unclean());
        });
  }
}
