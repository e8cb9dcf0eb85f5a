package io.quorate.http.keys.write;

import io.quorate.access.Login;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.WriteReport;
import java.util.Optional;

/** Reports the replication status of a write that the leader still remembers. */
public final class WriteReports implements Action {

  private final LeaderReplica leader;

  public WriteReports(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    String text = exchange.request().subpath();
    Optional<Revision> revision = Parameters.revision(text);
    if (revision.isEmpty()) {
      exchange.refuse(
          Problem.of(
              ErrorCode.NOT_FOUND,
              PercentEncoding.excerpt(text)
                  + " is not a valid revision; use epoch.version, such as 1.42"));
      return;
    }
    Login login = exchange.request().login();
    AsyncResponse.respond(
        exchange,
        leader.find(revision.get()),
        found ->
            toResponse(
                revision.get(),
                found.filter(report -> report.key().isInternal() || login.covers(report.key()))));
  }

  private static Response toResponse(Revision revision, Optional<WriteReport> found) {
    return found
        .map(report -> Response.json(json(report)))
        .orElseGet(
            () ->
                Problem.of(
                        ErrorCode.NO_SUCH_WRITE,
                        "version "
                            + revision
                            + " was never assigned by this leader, or is no longer remembered")
                    .toResponse());
  }

  private static byte[] json(WriteReport report) {
    return JsonText.object(
        json -> {
          json.writeNumberField("version", report.version());
          json.writeNumberField("epoch", report.epoch());
          json.writeStringField("key", report.key().isInternal() ? "" : report.key().toString());
          json.writeNumberField("required", report.required());
          json.writeNumberField("acks", report.acknowledgements());
          json.writeBooleanField("confirmed", report.confirmed());
          json.writeArrayFieldStart("followers");
          for (WriteReport.Holder holder : report.followers()) {
            json.writeStartObject();
            json.writeStringField("id", holder.id());
            json.writeBooleanField("acknowledged", holder.acknowledged());
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }
}
