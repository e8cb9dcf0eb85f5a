package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.http.JsonObject;
import io.quorate.events.ObservedRole;
import io.quorate.events.Outage;
import io.quorate.events.RoleSpan;
import io.quorate.events.UnobservedPeriod;
import io.quorate.events.WriteSecond;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** The elements of {@code roles}, {@code writes}, {@code outages} and {@code unobserved}. */
final class TimelineJson {

  private TimelineJson() {}

  static void writeRole(JsonGenerator json, RoleSpan span) throws IOException {
    json.writeNumberField("id", span.id());
    json.writeStringField("role", span.role().label());
    json.writeNumberField("from_ms", span.fromMillis());
    json.writeNumberField("to_ms", span.toMillis());
    json.writeNumberField("epoch", span.epoch());
    if (!span.leader().isEmpty()) {
      json.writeStringField("leader", span.leader());
    }
    json.writeBooleanField("estimated", span.estimated());
  }

  /** Empty for a role that only a later release has. */
  static Optional<RoleSpan> readRole(JsonObject json) {
    return Stream.of(ObservedRole.values())
        .filter(role -> role.label().equals(json.requireString("role")))
        .findFirst()
        .map(
            role ->
                new RoleSpan(
                    json.requireLong("id"),
                    role,
                    json.requireLong("epoch"),
                    json.getString("leader", ""),
                    json.requireLong("from_ms"),
                    json.requireLong("to_ms"),
                    json.requireBoolean("estimated")));
  }

  static void writeSecond(JsonGenerator json, WriteSecond second) throws IOException {
    json.writeNumberField("time_ms", second.timeMillis());
    json.writeNumberField("count", second.count());
    json.writeStringField("leader", second.leader());
    json.writeBooleanField("estimated", second.estimated());
    WriteSecond.Latency latency = second.latency();
    if (latency != null) {
      json.writeNumberField("mean_us", latency.meanMicros());
      json.writeNumberField("p99_us", latency.p99Micros());
    }
  }

  static WriteSecond readSecond(JsonObject json) {
    return new WriteSecond(
        json.requireLong("time_ms"),
        json.requireString("leader"),
        json.requireLong("count"),
        json.requireBoolean("estimated"),
        json.has("mean_us")
            ? new WriteSecond.Latency(json.requireLong("mean_us"), json.requireLong("p99_us"))
            : null);
  }

  static void writeUnobserved(JsonGenerator json, UnobservedPeriod period) throws IOException {
    json.writeNumberField("from_ms", period.fromMillis());
    json.writeNumberField("to_ms", period.toMillis());
  }

  static void writeOutage(JsonGenerator json, Outage outage) throws IOException {
    json.writeNumberField("from_ms", outage.fromMillis());
    json.writeNumberField("to_ms", outage.toMillis());
    json.writeBooleanField("ongoing", outage.ongoing());
    json.writeBooleanField("estimated", outage.estimated());
  }
}
