package io.quorate.http.activity;

import io.quorate.activity.ActivityReport;
import io.quorate.activity.RequestSummary;
import io.quorate.activity.Subject;
import io.quorate.activity.TrafficRates;
import io.quorate.client.http.JsonObject;
import io.quorate.core.data.Key;
import io.quorate.http.text.ClientJson;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads what the {@link ActivityWriter} of another member has written. */
final class ActivityParser {
  private ActivityParser() {}

  /** Adds a member's response to the report, and returns the member's share. */
  static NodeRates addTo(ActivityReport report, JsonObject body, long nowNanos) {
    report.addWindow(body.getLong("window_ms", 0), body.getBoolean("estimated", false));
    for (JsonObject row : body.getObjects("slowest")) {
      request(row, nowNanos).ifPresent(report::addSlow);
    }
    for (JsonObject row : body.getObjects("refused")) {
      request(row, nowNanos)
          .ifPresent(latest -> report.addRefusals(latest, row.getLong("count", 1)));
    }
    double refused = body.getDouble("refused_per_second", 0);
    report.addRefusedRate(refused);
    return new NodeRates(
        addTraffic(report.reads(), body.getObject("reads")),
        addTraffic(report.writes(), body.getObject("writes")),
        refused);
  }

  /** Returns the total rate. */
  private static double addTraffic(TrafficRates rates, @Nullable JsonObject traffic) {
    if (traffic == null) {
      return 0;
    }
    for (JsonObject row : traffic.getObjects("keys")) {
      var subject = new Subject(Key.of(row.getString("key", "")), row.getBoolean("prefix", false));
      rates.addSubject(subject, row.getDouble("per_second", 0));
      ClientJson.read(row)
          .ifPresent(
              client -> rates.addUse(subject, client, row.getDouble("client_per_second", 0)));
    }
    for (JsonObject row : traffic.getObjects("clients")) {
      ClientJson.read(row)
          .ifPresent(client -> rates.addClient(client, row.getDouble("per_second", 0)));
    }
    double total = traffic.getDouble("per_second", 0);
    rates.addTotal(total);
    return total;
  }

  private static Optional<RequestSummary> request(JsonObject row, long nowNanos) {
    String key = row.getString("key");
    return ClientJson.read(row)
        .map(
            client ->
                new RequestSummary(
                    row.getString("operation", ""),
                    key == null ? null : Key.of(key),
                    client,
                    (int) row.getLong("status", 0),
                    row.getString("reason", ""),
                    Math.round(row.getDouble("duration_ms", 0) * 1e6),
                    nowNanos - TimeUnit.MILLISECONDS.toNanos(row.getLong("age_ms", 0)),
                    row.getString("node", "")));
  }
}
