package io.quorate.http.admin;

import io.quorate.cluster.HttpUrl;
import io.quorate.events.AdminOperation;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.LeaderReplica.Members;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Lists the cluster members and handles membership changes. */
public final class MembersActions {

  /** Default timeout of a membership change. Long, because a new node must catch up first. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final LeaderReplica leader;

  public MembersActions(LeaderReplica leader) {
    this.leader = leader;
  }

  /** Responds with all members. */
  public void list(Exchange exchange) {
    AsyncResponse.respond(exchange, leader.members(), members -> Response.json(json(members)));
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
            json.writeStringField("role", member.role().name().toLowerCase(Locale.ROOT));
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  /** Adds a node, removes one, or both. */
  public void change(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    String add = exchange.request().query().parameter(QueryParameter.ADD, errors);
    String remove = exchange.request().query().parameter(QueryParameter.REMOVE, errors);
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.request().query(), DEFAULT_TIMEOUT_NANOS, errors);
    Optional<HttpUrl> url = HttpUrl.parse(add).filter(HttpUrl::isNodeUrl);
    if (add.isEmpty() && remove.isEmpty()) {
      errors.badRequest(
          "add and remove are missing; set add to the URL of a new node, or remove to the id or URL of a member");
    } else if (!add.isEmpty() && url.isEmpty()) {
      errors.invalid("add", add, "an http or https URL without a path, such as http://host:8080");
    }
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AdminAct act =
          AdminAct.start(leader.node(), exchange, AdminOperation.MEMBERS, describe(add, remove));
      AsyncResponse.respond(
          exchange,
          act.endWith(
              leader.changeMembers(
                  url.orElse(null), remove.isEmpty() ? null : remove, timeoutNanos)),
          result -> ClusterChangeResponses.of(exchange, result, "remove", remove));
    }
  }

  private static String describe(String add, String remove) {
    if (add.isEmpty()) {
      return "remove " + remove;
    }
    return remove.isEmpty() ? "add " + add : "replace " + remove + " with " + add;
  }
}
