package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.gather.Gatherer;
import io.quorate.http.gather.MemberReport;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.util.List;

/**
 * Reports the role, the resources and the problems of every member. The source is each member's
 * status. A field that a member does not report is left out.
 */
public final class NodesAction implements Action {

  private static final List<String> TEXT_FIELDS = List.of("role", "zone", "release");
  private static final List<String> NUMBER_FIELDS =
      List.of("epoch", "uptime_ms", "store_bytes", "store_limit_bytes", "disk_free_bytes");

  private final Replica replica;
  private final Credentials credentials;
  private final Gatherer gatherer;

  public NodesAction(Replica replica, Credentials credentials, Gatherer gatherer) {
    this.replica = replica;
    this.credentials = credentials;
    this.gatherer = gatherer;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Parameters.flag(exchange.request().query(), QueryParameter.LOCAL, errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    AsyncResponse.then(
        exchange,
        replica.status(),
        status -> gather(exchange, JsonObject.parse(StatusJson.of(status, credentials.status()))));
  }

  private void gather(Exchange exchange, JsonObject ownStatus) {
    gatherer.gather(
        exchange,
        replica.node(),
        Route.STATUS.path(),
        members -> Response.json(merge(members, ownStatus)));
  }

  static byte[] merge(List<MemberReport> members, JsonObject ownStatus) {
    return JsonText.object(
        json ->
            JsonText.array(
                json,
                "nodes",
                members,
                (node, member) -> {
                  member.write(node);
                  writeStatus(node, member.member().self() ? ownStatus : member.body());
                }));
  }

  private static void writeStatus(JsonGenerator json, JsonObject status) throws IOException {
    for (String name : TEXT_FIELDS) {
      String text = status.getString(name);
      if (text != null) {
        json.writeStringField(name, text);
      }
    }
    for (String name : NUMBER_FIELDS) {
      long number = status.getLong(name, -1);
      if (number >= 0) {
        json.writeNumberField(name, number);
      }
    }
    JsonObject durability = status.getObject("durability");
    if (durability != null) {
      json.writeBooleanField("data_dir", durability.getBoolean("data_dir", true));
    }
    if (status.isArray("health")) {
      JsonText.array(json, "health", status.getObjects("health"), NodesAction::writeProblem);
    }
  }

  private static void writeProblem(JsonGenerator json, JsonObject problem) throws IOException {
    json.writeStringField("kind", problem.getString("kind", ""));
    json.writeStringField("detail", problem.getString("detail", ""));
    json.writeStringField("remedy", problem.getString("remedy", ""));
    json.writeBooleanField("warning", problem.getBoolean("warning", false));
  }
}
