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

/** Reads what the {@link ActivityWriter} of another member has written. */
final class ActivityParser {
  private ActivityParser() {}

  /**
   * Adds a member's response to the report, and returns the member's share.
   *
   * @throws MalformedReportException before anything is added
   */
  static NodeRates addTo(ActivityReport report, JsonObject body, long nowNanos) {
    parse(new ActivityReport(), body, nowNanos);
    return parse(report, body, nowNanos);
  }

  private static NodeRates parse(ActivityReport report, JsonObject body, long nowNanos) {
    report.addWindow(body.requireLong("window_ms"), body.requireBoolean("estimated"));
    for (JsonObject row : body.requireObjects("slowest")) {
      request(row, nowNanos).ifPresent(report::addSlow);
    }
    for (JsonObject row : body.requireObjects("refused")) {
      request(row, nowNanos)
          .ifPresent(latest -> report.addRefusals(latest, row.requireLong("count")));
    }
    double refused = body.requireDouble("refused_per_second");
    report.addRefusedRate(refused);
    return new NodeRates(
        addTraffic(report.reads(), body.requireObject("reads")),
        addTraffic(report.writes(), body.requireObject("writes")),
        addTraffic(report.watchBytes(), body.requireObject("watch_bytes")),
        refused,
        body.requireLong("window_ms"));
  }

  /** Returns the total rate. */
  private static double addTraffic(TrafficRates rates, JsonObject traffic) {
    for (JsonObject row : traffic.requireObjects("keys")) {
      var subject = new Subject(Key.of(row.requireString("key")), row.getBoolean("prefix", false));
      rates.addSubject(subject, row.requireDouble("per_second"));
      ClientJson.read(row)
          .ifPresent(
              client -> rates.addUse(subject, client, row.requireDouble("client_per_second")));
    }
    for (JsonObject row : traffic.requireObjects("clients")) {
      ClientJson.read(row)
          .ifPresent(client -> rates.addClient(client, row.requireDouble("per_second")));
    }
    double total = traffic.requireDouble("per_second");
    rates.addTotal(total);
    return total;
  }

  private static Optional<RequestSummary> request(JsonObject row, long nowNanos) {
    String key = row.getString("key");
    return ClientJson.read(row)
        .map(
            client ->
                new RequestSummary(
                    row.requireString("operation"),
                    key == null ? null : Key.of(key),
                    client,
                    (int) row.requireLong("status"),
                    row.requireString("reason"),
                    Math.round(row.requireDouble("duration_ms") * 1e6),
                    nowNanos - TimeUnit.MILLISECONDS.toNanos(row.requireLong("age_ms")),
                    row.requireString("node")));
  }
}
