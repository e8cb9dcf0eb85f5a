package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Convergence;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reports whether all replicas hold the same data. */
public final class ConvergenceAction implements Action {

  /** Default time to wait for the followers. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LeaderReplica leader;

  public ConvergenceAction(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    long timeoutNanos = Parameters.timeoutNanos(exchange.query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.respond(
          exchange, leader.convergence(timeoutNanos), result -> Response.json(json(result)));
    }
  }

  private static byte[] json(Convergence result) {
    return JsonText.object(
        json -> {
          JsonText.field(json, "converged", result.converged());
          json.writeNumberField("version", result.version());
          json.writeNumberField("epoch", result.epoch());
          json.writeNumberField("keys", result.keys());
          JsonText.field(json, "digest", result.digest());
          json.writeArrayFieldStart("followers");
          for (Convergence.FollowerDigest follower : result.followers()) {
            follower(json, follower);
          }
          json.writeEndArray();
          json.writeArrayFieldStart("differences");
          for (Convergence.Difference difference : result.differences()) {
            difference(json, difference);
          }
          json.writeEndArray();
          JsonText.field(json, "reason", result.reason());
        });
  }

  private static void follower(JsonGenerator json, Convergence.FollowerDigest follower)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("id", follower.id());
    JsonText.field(json, "applied_version", follower.appliedVersion());
    JsonText.field(json, "keys", follower.keys());
    JsonText.field(json, "digest", follower.digest());
    JsonText.field(json, "equal", follower.equal());
    json.writeEndObject();
  }

  private static void difference(JsonGenerator json, Convergence.Difference difference)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("key", difference.key());
    json.writeObjectFieldStart("versions");
    for (Map.Entry<String, @Nullable String> version : difference.versions().entrySet()) {
      JsonText.field(json, version.getKey(), version.getValue());
    }
    json.writeEndObject();
    json.writeEndObject();
  }
}
