package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.Key;
import io.quorate.error.ErrorCode;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import io.quorate.peer.convergence.StoreDigest;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.NodeServices.Alteration;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Status and health endpoints, served in either role. */
public final class NodeActions {

  private static final String NOT_READY = "this node is not ready";

  private final Replica replica;
  private final Credentials credentials;

  public NodeActions(Replica replica, Credentials credentials) {
    this.replica = replica;
    this.credentials = credentials;
  }

  public void status(Exchange exchange) {
    if (exchange.request().isConnectionCheck()) {
      // The whole status would take the core's time, which is scarce just after an election.
      String clusterId = replica.node().clusterId();
      exchange.respond(
          Response.json(JsonText.object(json -> json.writeStringField("cluster_id", clusterId))));
      return;
    }
    AsyncResponse.respond(
        exchange,
        replica.status(),
        status -> Response.json(StatusJson.of(status, credentials.status())));
  }

  public void digest(Exchange exchange) {
    AsyncResponse.respond(exchange, replica.node().digest(), digest -> Response.json(json(digest)));
  }

  private static byte[] json(StoreDigest digest) {
    return JsonText.object(
        json -> {
          json.writeStringField("id", digest.id());
          json.writeNumberField("applied_version", digest.appliedVersion());
          json.writeNumberField("last_version", digest.lastVersion());
          json.writeNumberField("keys", digest.keys());
          json.writeStringField("digest", digest.digest());
        });
  }

  /** Always succeeds: handling the request proves that the event loop is running. */
  public static void live(Exchange exchange) {
    exchange.respond(ok());
  }

  /** Reports readiness. Only authorized callers get the reason. */
  public void ready(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    long maxLag = Parameters.maxLag(exchange.request().query(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    boolean detailed = AccessControl.maySeeStatus(exchange);
    AsyncResponse.then(
        exchange,
        replica.status(),
        status -> {
          Optional<String> reason = replica.notReadyReason();
          if (reason.isPresent()) {
            Problem problem = Problem.of(ErrorCode.NOT_READY, detailed ? reason.get() : NOT_READY);
            boolean removed = replica instanceof FollowerReplica follower && follower.isRemoved();
            exchange.refuse(removed ? problem.flag("removed") : problem);
          } else {
            exchange.respond(ready(status, maxLag, detailed));
          }
        });
  }

  private static Response ready(NodeStatus status, long maxLag, boolean detailed) {
    long lag = status.lastVersion() - status.appliedVersion();
    if (lag <= maxLag) {
      return detailed ? Response.json(readyJson(status)) : ok();
    }
    String behind = "this node is " + lag + " versions behind, more than max_lag=" + maxLag;
    return Problem.of(ErrorCode.NOT_READY, detailed ? behind : NOT_READY).toResponse();
  }

  /** Lists the problems that leave the node ready. */
  private static byte[] readyJson(NodeStatus status) {
    List<String> problems = details(status, false);
    List<String> warnings = details(status, true);
    return JsonText.object(
        json -> {
          json.writeStringField("status", "ok");
          if (status.followers() != null || !problems.isEmpty()) {
            writeStrings(json, "problems", problems);
          }
          if (!warnings.isEmpty()) {
            writeStrings(json, "warnings", warnings);
          }
        });
  }

  private static List<String> details(NodeStatus status, boolean warnings) {
    return status.health().problems().stream()
        .filter(problem -> problem.warning() == warnings)
        .map(HealthProblem::detail)
        .toList();
  }

  private static void writeStrings(JsonGenerator json, String name, List<String> texts)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private static Response ok() {
    return Response.json("{\"status\":\"ok\"}".getBytes(StandardCharsets.US_ASCII));
  }

  /** Corrupts stored data. Served only if fault injection is enabled. */
  public void alter(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Key key = PercentEncoding.key(exchange.request().query().encodedParameter("key"), errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    String what = exchange.request().query().encodedParameter("what");
    for (Alteration alteration : Alteration.values()) {
      if (alteration.name().toLowerCase(Locale.ROOT).equals(what)) {
        AsyncResponse.respond(
            exchange, replica.node().alter(key, alteration), NodeActions::altered);
        return;
      }
    }
    exchange.refuse(
        Problem.badRequest(
            "what=" + PercentEncoding.excerpt(what) + ": what takes byte or version"));
  }

  /** Cuts or restores the link to a peer. Served only if fault injection is enabled. */
  public void cut(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    String to = exchange.request().query().undeclared("to", errors);
    String cut = exchange.request().query().undeclared("cut", errors);
    Optional<HttpUrl> url = HttpUrl.parse(to == null ? "" : to);
    if (url.isEmpty()) {
      errors.badRequest("to takes the URL of another node");
    } else if (!"true".equals(cut) && !"false".equals(cut)) {
      errors.badRequest("cut takes true or false");
    }
    if (errors.any() || url.isEmpty()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.respond(
          exchange, replica.node().cut(url.get(), "true".equals(cut)), done -> ok());
    }
  }

  private static Response altered(boolean found) {
    return found
        ? ok()
        : Problem.of(ErrorCode.NO_SUCH_KEY, "this node has no such value to alter").toResponse();
  }
}
