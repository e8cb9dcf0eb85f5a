package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Login;
import io.quorate.events.ClusterEvents;
import io.quorate.events.ClusterTimeline;
import io.quorate.events.NodeHistory;
import io.quorate.events.Outage;
import io.quorate.events.RecordedEvent;
import io.quorate.events.RoleSpan;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes the response to one request for events.
 *
 * @param fromMillis the start of the requested window
 */
record EventsResponse(EventsRequest request, Login viewer, long fromMillis, List<NodePart> parts) {

  void write(JsonGenerator json) throws IOException {
    json.writeNumberField("now_ms", System.currentTimeMillis());
    if (request.keys() != null) {
      json.writeBooleanField("restricted", !viewer.maySeeAllClients());
    }
    List<NodeHistory> histories =
        parts.stream().flatMap(part -> Stream.ofNullable(part.history())).toList();
    if (request.local()) {
      writeLocal(json, histories.get(0));
    } else {
      writeMerged(json, histories);
    }
  }

  /** Infers nothing, because another member may merge this response. */
  private void writeLocal(JsonGenerator json, NodeHistory history) throws IOException {
    writeEvents(json, history.events());
    writeNodes(json, node -> history.roles());
    if (request.timeline()) {
      JsonText.array(json, "writes", history.writes(), TimelineJson::writeSecond);
    }
  }

  private void writeMerged(JsonGenerator json, List<NodeHistory> histories) throws IOException {
    var timeline = new ClusterTimeline(histories, parts.size());
    List<Outage> outages = timeline.outages(fromMillis);
    writeEvents(
        json,
        request.keys() == null
            ? ClusterEvents.merge(histories, outages)
            : WriteEvents.merge(histories));
    writeNodes(json, node -> timeline.roles(node, fromMillis));
    if (request.timeline()) {
      JsonText.array(json, "outages", outages, TimelineJson::writeOutage);
      JsonText.array(json, "writes", timeline.writes(fromMillis), TimelineJson::writeSecond);
    }
  }

  private void writeEvents(JsonGenerator json, List<RecordedEvent> all) throws IOException {
    List<RecordedEvent> events =
        all.stream().filter(event -> event.lastMillis() >= fromMillis).toList();
    int excess = Math.max(0, events.size() - request.limit());
    json.writeBooleanField(
        "truncated", excess > 0 || parts.stream().anyMatch(NodePart::isTruncated));
    JsonText.array(
        json,
        "events",
        events.subList(excess, events.size()),
        (element, event) -> EventJson.write(element, event, viewer));
  }

  private void writeNodes(JsonGenerator json, Function<String, List<RoleSpan>> rolesOf)
      throws IOException {
    JsonText.array(
        json,
        "nodes",
        parts,
        (element, part) -> {
          part.write(element);
          if (request.timeline()) {
            JsonText.array(
                element,
                "roles",
                rolesOf.apply(part.report().member().id()),
                TimelineJson::writeRole);
          }
        });
  }
}
