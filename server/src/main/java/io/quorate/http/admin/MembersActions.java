package io.quorate.http.admin;

import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.LeaderReplica.Members;
import io.quorate.replication.api.Transition;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Shows the nodes of the cluster, and has them come and go. */
public final class MembersActions {

  /** How long a change may take by default: a new node gets all data first. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final LeaderReplica leader;

  public MembersActions(LeaderReplica leader) {
    this.leader = leader;
  }

  /** Answers with all nodes. */
  public void show(Exchange exchange) {
    AsyncResponse.answer(exchange, leader.members(), members -> Response.json(json(members)));
  }

  private static byte[] json(Members members) {
    return JsonText.object(
        json -> {
          json.writeNumberField("epoch", members.epoch());
          json.writeArrayFieldStart("members");
          for (Members.Member member : members.nodes()) {
            json.writeStartObject();
            json.writeStringField("id", member.id());
            json.writeStringField("url", member.url());
            json.writeStringField("role", member.part().name().toLowerCase(Locale.ROOT));
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  /** Adds a node, removes one, or both. */
  public void change(Exchange exchange) {
    Faults faults = new Faults();
    String add = exchange.query().parameter("add", faults);
    String remove = exchange.query().parameter("remove", faults);
    long timeoutNanos = Parameters.timeoutNanos(exchange.query(), DEFAULT_TIMEOUT_NANOS, faults);
    Optional<HttpUrl> url = HttpUrl.parse(add).filter(HttpUrl::isOfNode);
    if (add.isEmpty() && remove.isEmpty()) {
      faults.badRequest(
          "add and remove are missing; add takes the URL of a new node, remove the id or the URL of"
              + " one that is to leave");
    } else if (!add.isEmpty() && url.isEmpty()) {
      faults.badRequest(
          "add="
              + PercentCode.shown(add)
              + ": add takes an http or https URL without a path, such as http://host:8080");
    }
    if (faults.any()) {
      exchange.refuse(faults);
    } else {
      AsyncResponse.answer(
          exchange,
          leader.changeMembers(url.orElse(null), remove.isEmpty() ? null : remove, timeoutNanos),
          ended -> shown(exchange, remove, ended));
    }
  }

  private static Response shown(Exchange exchange, String remove, Transition ended) {
    if (ended instanceof Transition.Reformed reformed) {
      return Response.json(
          JsonText.object(
              json -> {
                json.writeNumberField("epoch", reformed.epoch());
                JsonText.millis(json, "paused_ms", reformed.pausedNanos());
              }));
    }
    if (ended instanceof Transition.Refused refused) {
      return exchange.refusal(PromoteAction.refusal(refused));
    }
    if (ended instanceof Transition.TimedOut timedOut) {
      return Problem.unavailable(timedOut.reason()).outcome(Problem.Outcome.UNKNOWN).toResponse();
    }
    if (ended instanceof Transition.UnknownTarget unknown) {
      return exchange.refusal(
          Problem.badRequest("remove=" + PercentCode.shown(remove) + ": " + unknown.reason()));
    }
    throw new IllegalStateException("no end of a change of the nodes: " + ended);
  }
}
