package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.client.http.JsonObject;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.RecordedEvent;
import io.quorate.events.incident.Incident;
import io.quorate.http.text.ClientJson;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event as clients and other members read it. Its details follow the common fields:
 *
 * <pre>
 *  {"id":"9f3c-17","time_ms":1800000000000,"node":"node-2","kind":"vote","warning":false,
 *   "text":"voted for itself in epoch 2","count":1,"last_time_ms":1800000000000,"epoch":2}
 * </pre>
 */
final class EventJson {

  private static final List<Detail> DETAILS = List.of(Detail.values());

  private EventJson() {}

  static void write(JsonGenerator json, RecordedEvent recorded, Login viewer) throws IOException {
    Event event = recorded.event();
    json.writeStringField("id", recorded.id());
    json.writeNumberField("time_ms", recorded.timeMillis());
    json.writeStringField("node", recorded.node());
    json.writeStringField("kind", event.kind());
    json.writeBooleanField("warning", event.warning());
    json.writeStringField("text", event.text());
    json.writeNumberField("count", recorded.count());
    json.writeNumberField("last_time_ms", recorded.lastMillis());
    for (Detail detail : DETAILS) {
      Object value = event.details().get(detail);
      if (value != null) {
        switch (detail.type()) {
          case NUMBER -> json.writeNumberField(detail.label(), (long) value);
          case FLAG -> json.writeBooleanField(detail.label(), (boolean) value);
          case TEXT -> json.writeStringField(detail.label(), (String) value);
          case CLIENT -> ClientJson.write(json, (Client) value, viewer);
        }
      }
    }
  }

  static void write(JsonGenerator json, Incident incident, Login viewer) throws IOException {
    json.writeStringField("id", incident.steps().get(0).id());
    json.writeStringField("kind", incident.kind());
    json.writeNumberField("time_ms", incident.timeMillis());
    json.writeNumberField("last_time_ms", incident.lastMillis());
    json.writeStringField("node", incident.node());
    json.writeBooleanField("warning", incident.warning());
    json.writeBooleanField("ongoing", incident.ongoing());
    json.writeStringField("text", incident.text());
    ClientJson.write(json, incident.client(), viewer);
    json.writeArrayFieldStart("events");
    for (RecordedEvent step : incident.steps()) {
      json.writeString(step.id());
    }
    json.writeEndArray();
  }

  static RecordedEvent read(JsonObject json) {
    Map<Detail, Object> details = new EnumMap<>(Detail.class);
    for (Detail detail : DETAILS) {
      Object value = readDetail(json, detail);
      if (value != null) {
        details.put(detail, value);
      }
    }
    return new RecordedEvent(
        json.requireString("id"),
        json.requireString("node"),
        new Event(
            json.requireString("kind"),
            json.requireBoolean("warning"),
            json.requireString("text"),
            details),
        json.requireLong("time_ms"),
        json.requireLong("last_time_ms"),
        json.requireLong("count"));
  }

  private static @Nullable Object readDetail(JsonObject json, Detail detail) {
    String name = detail.label();
    if (!json.has(name)) {
      return null;
    }
    return switch (detail.type()) {
      case NUMBER -> json.requireLong(name);
      case FLAG -> json.requireBoolean(name);
      case TEXT -> json.requireString(name);
      case CLIENT -> ClientJson.read(json).orElse(null);
    };
  }
}
