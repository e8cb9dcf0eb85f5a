package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.LeaderReplica.Arrivals;
import java.io.IOException;

/** Reports in which order writes arrived at the followers. */
public final class ArrivalsAction implements Action {

  private final LeaderReplica leader;

  public ArrivalsAction(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    AsyncResponse.respond(
        exchange,
        leader.arrivals(),
        arrivals -> Response.json(JsonText.object(json -> write(json, arrivals))));
  }

  /** Writes the fields of the response. */
  public static void write(JsonGenerator json, Arrivals arrivals) throws IOException {
    write(json, arrivals.total());
    json.writeNumberField("overtaken_keys", arrivals.overtakenKeys());
    json.writeArrayFieldStart("followers");
    for (Arrivals.AtFollower follower : arrivals.followers()) {
      json.writeStartObject();
      json.writeStringField("id", follower.id());
      write(json, follower.counts());
      json.writeNumberField("overtaken_keys", follower.overtakenKeys());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void write(JsonGenerator json, ArrivalCounts counts) throws IOException {
    json.writeNumberField("received", counts.received());
    json.writeNumberField("out_of_order", counts.outOfOrder());
    json.writeNumberField("skipped", counts.skipped());
  }
}
