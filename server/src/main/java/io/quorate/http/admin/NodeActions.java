package io.quorate.http.admin;

import io.quorate.access.Credentials;
import io.quorate.core.data.Key;
import io.quorate.http.access.Guard;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.NodeServices.Alteration;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.NodeStatus.FollowerStatus;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.StoreDigest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a node of either role tells about itself. */
public final class NodeActions {

  private static final String NOT_READY = "this node is not ready";

  private final Replica replica;
  private final Credentials credentials;

  public NodeActions(Replica replica, Credentials credentials) {
    this.replica = replica;
    this.credentials = credentials;
  }

  public void status(Exchange exchange) {
    AsyncResponse.answer(
        exchange,
        replica.status(),
        status -> Response.json(StatusText.of(status, credentials.standing())));
  }

  public void digest(Exchange exchange) {
    AsyncResponse.answer(exchange, replica.node().digest(), digest -> Response.json(json(digest)));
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

  /** Always succeeds: if the loop did not run, nobody would read the request. */
  public static void live(Exchange exchange) {
    exchange.respond(ok());
  }

  /** Tells strangers only whether it is ready, and not why. */
  public void ready(Exchange exchange) {
    Faults faults = new Faults();
    long maxLag = Parameters.maxLag(exchange.query(), faults);
    Optional<String> reason = replica.unready();
    if (faults.any()) {
      exchange.refuse(faults);
    } else if (reason.isPresent()) {
      exchange.refuse(Problem.unavailable(Guard.mayKnow(exchange) ? reason.get() : NOT_READY));
    } else {
      AsyncResponse.answer(
          exchange, replica.status(), status -> ready(status, maxLag, Guard.mayKnow(exchange)));
    }
  }

  private static Response ready(NodeStatus status, long maxLag, boolean detailed) {
    long lag = status.lastVersion() - status.appliedVersion();
    if (lag <= maxLag) {
      return detailed ? Response.json(readyText(status)) : ok();
    }
    String behind = "this node is " + lag + " versions behind, more than max_lag=" + maxLag;
    return Problem.unavailable(detailed ? behind : NOT_READY).toResponse();
  }

  /** On a leader, names the followers that it does not count, and why. */
  private static byte[] readyText(NodeStatus status) {
    List<FollowerStatus> followers = status.followers();
    return JsonText.object(
        json -> {
          json.writeStringField("status", "ok");
          if (followers != null) {
            json.writeArrayFieldStart("problems");
            for (FollowerStatus follower : followers) {
              if (follower.problem() != null) {
                json.writeString(follower.id() + " " + follower.problem());
              }
            }
            json.writeEndArray();
          }
        });
  }

  private static Response ok() {
    return Response.json("{\"status\":\"ok\"}".getBytes(StandardCharsets.US_ASCII));
  }

  /** Alters stored data, for tests only: served only behind the test door. */
  public void alter(Exchange exchange) {
    Faults faults = new Faults();
    Key key = PercentCode.key(exchange.query().encodedParameter("key"), faults);
    if (faults.any()) {
      exchange.refuse(faults);
      return;
    }
    String what = exchange.query().encodedParameter("what");
    for (Alteration alteration : Alteration.values()) {
      if (alteration.name().toLowerCase(Locale.ROOT).equals(what)) {
        AsyncResponse.answer(exchange, replica.node().alter(key, alteration), NodeActions::altered);
        return;
      }
    }
    exchange.refuse(
        Problem.badRequest("what=" + PercentCode.shown(what) + ": what takes byte or version"));
  }

  /** Cuts or mends the link to another node; served only behind the test door. */
  public void cut(Exchange exchange) {
    Faults faults = new Faults();
    String to = exchange.query().parameter("to", faults);
    String cut = exchange.query().parameter("cut", faults);
    Optional<HttpUrl> url = HttpUrl.parse(to == null ? "" : to);
    if (url.isEmpty()) {
      faults.badRequest("to takes the URL of another node");
    } else if (!"true".equals(cut) && !"false".equals(cut)) {
      faults.badRequest("cut takes true or false");
    }
    if (faults.any() || url.isEmpty()) {
      exchange.refuse(faults);
    } else {
      AsyncResponse.answer(exchange, replica.node().cut(url.get(), "true".equals(cut)), done -> ok());
    }
  }

  private static Response altered(boolean there) {
    return there ? ok() : Problem.notFound("this node has no such value to alter").toResponse();
  }
}
