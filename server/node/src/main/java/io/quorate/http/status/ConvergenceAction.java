package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.ValidationErrors;
import io.quorate.peer.convergence.Convergence;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.request().query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      CompletableFuture<Convergence> awaited =
          leader.convergence(timeoutNanos).toCompletableFuture();
      exchange.whenDropped(() -> awaited.cancel(false));
      AsyncResponse.respond(exchange, awaited, result -> Response.json(json(result)));
    }
  }

  private static byte[] json(Convergence result) {
    return JsonText.object(
        json -> {
          json.writePOJOField("converged", result.converged());
          json.writeNumberField("version", result.version());
          json.writeNumberField("epoch", result.epoch());
          json.writeNumberField("keys", result.keys());
          json.writeStringField("digest", result.digest());
          JsonText.array(json, "followers", result.followers(), ConvergenceAction::follower);
          JsonText.array(json, "differences", result.differences(), ConvergenceAction::difference);
          json.writeStringField("reason", result.reason());
        });
  }

  private static void follower(JsonGenerator json, Convergence.FollowerDigest follower)
      throws IOException {
    json.writeStringField("id", follower.id());
    json.writePOJOField("applied_version", follower.appliedVersion());
    json.writePOJOField("keys", follower.keys());
    json.writeStringField("digest", follower.digest());
    json.writePOJOField("equal", follower.equal());
  }

  private static void difference(JsonGenerator json, Convergence.Difference difference)
      throws IOException {
    json.writeStringField("key", difference.key());
    json.writeObjectFieldStart("versions");
    for (Map.Entry<String, @Nullable String> version : difference.versions().entrySet()) {
      json.writeStringField(version.getKey(), version.getValue());
    }
    json.writeEndObject();
  }
}
