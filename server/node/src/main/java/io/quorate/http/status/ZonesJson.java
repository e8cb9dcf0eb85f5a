package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.ZoneStatus;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.NodeStatus.FollowerStatus;
import java.io.IOException;
import java.util.List;

/** The fields about zones in the status and the settings. A cluster without zones has none. */
public final class ZonesJson {

  private ZonesJson() {}

  static void label(JsonGenerator json, String zone) throws IOException {
    if (!zone.isEmpty()) {
      json.writeStringField("zone", zone);
    }
  }

  public static void write(JsonGenerator json, ZoneSettings settings) throws IOException {
    if (settings.writeZones() > 1) {
      json.writeNumberField("write_zones", settings.writeZones());
    }
    if (!settings.leaderZone().isEmpty()) {
      json.writeStringField("leader_zone", settings.leaderZone());
    }
  }

  static void write(JsonGenerator json, NodeStatus status) throws IOException {
    label(json, status.zone());
    FaultTolerance tolerance = status.election().tolerance();
    List<FollowerStatus> followers = status.followers();
    if (tolerance == null || followers == null) {
      return;
    }
    write(json, tolerance.zones().settings());
    if (tolerance.zones().all().isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("zones");
    for (ZoneStatus.Zone zone : tolerance.zones().all()) {
      json.writeStartObject();
      json.writeStringField("name", zone.name());
      json.writeArrayFieldStart("voters");
      if (zone.hasLeader()) {
        json.writeString(status.id());
      }
      for (FollowerStatus follower : followers) {
        if (!follower.learner() && follower.zone().equals(zone.name())) {
          json.writeString(follower.id());
        }
      }
      json.writeEndArray();
      json.writeNumberField("available", zone.available());
      json.writeBooleanField("writable_without", tolerance.isWritableWithout(zone));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
