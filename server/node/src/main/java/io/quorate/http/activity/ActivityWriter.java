package io.quorate.http.activity;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.activity.ActivityReport;
import io.quorate.activity.RequestSummary;
import io.quorate.activity.Subject;
import io.quorate.activity.TrafficRates;
import io.quorate.core.data.Key;
import io.quorate.http.text.ClientJson;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Writes the response of {@code /v1/activity}, which {@link ActivityParser} reads.
 *
 * @param limit the most rows of each list
 * @param self this node's ID
 */
record ActivityWriter(Login viewer, int limit, String self, long nowNanos) {

  void write(JsonGenerator json, ActivityReport report) throws IOException {
    json.writeNumberField("window_ms", report.windowMillis());
    json.writeBooleanField("restricted", !viewer.maySeeAllClients());
    json.writeBooleanField("estimated", report.isEstimated());
    writeTraffic(json, "reads", report.reads());
    writeTraffic(json, "writes", report.writes());
    writeTraffic(json, "watch_bytes", report.watchBytes());
    JsonText.array(json, "slowest", report.slowest(limit), this::writeRequest);
    writeRate(json, "refused_per_second", report.refusedPerSecond());
    JsonText.array(
        json,
        "refused",
        report.mostRefused(limit),
        (row, refusals) -> {
          writeRequest(row, refusals.latest());
          row.writeNumberField("count", refusals.count());
        });
  }

  private void writeTraffic(JsonGenerator json, String name, TrafficRates rates)
      throws IOException {
    json.writeObjectFieldStart(name);
    writeRate(json, "per_second", rates.total());
    JsonText.array(
        json,
        "keys",
        rates.busiestSubjects(limit),
        (row, subject) -> writeSubject(row, subject, rates));
    JsonText.array(
        json,
        "clients",
        rates.busiestClients(limit),
        (row, client) -> {
          ClientJson.write(row, client.of(), viewer);
          writeRate(row, "per_second", client.perSecond());
        });
    json.writeEndObject();
  }

  private void writeSubject(
      JsonGenerator json, TrafficRates.Rate<Subject> subject, TrafficRates rates)
      throws IOException {
    json.writeStringField("key", subject.of().key().toString());
    if (subject.of().prefix()) {
      json.writeBooleanField("prefix", true);
    }
    writeRate(json, "per_second", subject.perSecond());
    TrafficRates.Rate<Client> busiest =
        rates
            .busiestClientOf(subject.of())
            .filter(client -> viewer.maySee(client.of()))
            .orElse(null);
    ClientJson.write(json, busiest == null ? null : busiest.of(), viewer);
    // The two rates come from tables that evict independently.
    writeRate(
        json,
        "client_per_second",
        busiest == null ? 0 : Math.min(busiest.perSecond(), subject.perSecond()));
  }

  private void writeRequest(JsonGenerator json, RequestSummary request) throws IOException {
    Key key = request.key();
    json.writeStringField("operation", request.operation());
    json.writeStringField("key", key == null ? null : key.toString());
    ClientJson.write(json, request.client(), viewer);
    json.writeNumberField("status", request.status());
    json.writeStringField("reason", request.reason());
    json.writeNumberField("duration_ms", Math.round(request.durationNanos() / 1e3) / 1e3);
    json.writeNumberField("age_ms", TimeUnit.NANOSECONDS.toMillis(nowNanos - request.endNanos()));
    json.writeStringField("node", request.node().isEmpty() ? self : request.node());
  }

  static void writeRate(JsonGenerator json, String name, double perSecond) throws IOException {
    json.writeNumberField(name, Math.round(perSecond * 100) / 100.0);
  }
}
