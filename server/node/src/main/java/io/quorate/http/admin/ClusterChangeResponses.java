package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.PercentEncoding;
import io.quorate.replication.api.ClusterChangeResult;
import java.io.IOException;

/** The responses to promotions, switchovers and membership changes. */
final class ClusterChangeResponses {

  private ClusterChangeResponses() {}

  /** For a request whose {@code parameter} names a {@code node}, which may be unknown. */
  static Response of(Exchange exchange, ClusterChangeResult result, String parameter, String node) {
    if (result instanceof ClusterChangeResult.UnknownTarget unknown) {
      String sent = parameter + "=" + PercentEncoding.excerpt(node);
      return exchange.refusal(Problem.badRequest(sent + ": " + unknown.reason()));
    }
    return of(exchange, result);
  }

  static Response of(Exchange exchange, ClusterChangeResult result) {
    if (result instanceof ClusterChangeResult.Refused refused) {
      Problem problem = Problem.of(ErrorCode.CONFLICT, refused.reason());
      if (refused.needed() != 0) {
        problem.number("grants", refused.votes()).number("needed", refused.needed());
      }
      return exchange.refusal(problem);
    }
    if (result instanceof ClusterChangeResult.TimedOut timedOut) {
      // The change may still complete.
      return Problem.of(ErrorCode.CHANGE_UNCONFIRMED, timedOut.reason())
          .outcome(Problem.Outcome.UNKNOWN)
          .toResponse();
    }
    return Response.json(JsonText.object(json -> writeSuccess(json, result)));
  }

  private static void writeSuccess(JsonGenerator json, ClusterChangeResult result)
      throws IOException {
    if (result instanceof ClusterChangeResult.Promoted done) {
      json.writeStringField("id", done.id());
      json.writeNumberField("epoch", done.epoch());
      json.writeNumberField("base_version", done.baseVersion());
      json.writeBooleanField("unclean", done.unclean());
    } else if (result instanceof ClusterChangeResult.Transferred done) {
      json.writeStringField("from", done.from());
      json.writeStringField("to", done.to());
      json.writeNumberField("epoch", done.epoch());
      JsonText.millis(json, "paused_ms", done.pausedNanos());
    } else if (result instanceof ClusterChangeResult.Reconfigured done) {
      json.writeNumberField("epoch", done.epoch());
      JsonText.millis(json, "paused_ms", done.pausedNanos());
    } else {
      throw new IllegalStateException("unexpected result of a cluster change: " + result);
    }
  }
}
