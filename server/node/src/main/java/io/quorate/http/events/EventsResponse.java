package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Login;
import io.quorate.core.data.Membership;
import io.quorate.events.ClusterEvents;
import io.quorate.events.ClusterTimeline;
import io.quorate.events.NodeHistory;
import io.quorate.events.Outage;
import io.quorate.events.RecordedEvent;
import io.quorate.events.RoleSpan;
import io.quorate.events.UnobservedPeriod;
import io.quorate.events.incident.Incident;
import io.quorate.events.incident.Incidents;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.KnownMember;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    int members = (int) parts.stream().filter(part -> part.report().member().isMember()).count();
    var timeline = new ClusterTimeline(histories, members);
    List<Outage> outages = timeline.outages(fromMillis);
    List<UnobservedPeriod> unobserved = timeline.unobserved(fromMillis);
    if (request.keys() == null) {
      List<RecordedEvent> all =
          PrefixEvents.joined(ClusterEvents.merge(histories, outages, unobserved));
      writeIncidents(json, all, writeEvents(json, all));
    } else {
      writeEvents(json, WriteEvents.merge(histories));
      writeCompleteSince(json);
    }
    writeNodes(json, node -> timeline.roles(node, fromMillis));
    if (request.timeline()) {
      JsonText.array(json, "outages", outages, TimelineJson::writeOutage);
      JsonText.array(json, "unobserved", unobserved, TimelineJson::writeUnobserved);
      JsonText.array(json, "writes", timeline.writes(fromMillis), TimelineJson::writeSecond);
    }
  }

  private void writeCompleteSince(JsonGenerator json) throws IOException {
    long sinceMillis = 0;
    for (NodePart part : parts) {
      Long ofPart = part.completeSinceMillis();
      if (ofPart == null) {
        return;
      }
      sinceMillis = Math.max(sinceMillis, ofPart);
    }
    json.writeNumberField("complete_since_ms", sinceMillis);
  }

  /** Groups all events, so that the limit does not change what an incident says. */
  private void writeIncidents(
      JsonGenerator json, List<RecordedEvent> all, List<RecordedEvent> listed) throws IOException {
    Map<String, String> idsByAddress = new HashMap<>();
    for (NodePart part : parts) {
      KnownMember member = part.report().member();
      idsByAddress.put(Membership.name(member.url()), member.id());
    }
    Set<RecordedEvent> shown = new HashSet<>(listed);
    List<Incident> incidents =
        Incidents.of(all, idsByAddress).stream()
            .filter(incident -> incident.steps().stream().anyMatch(shown::contains))
            .toList();
    JsonText.array(
        json,
        "incidents",
        incidents,
        (element, incident) -> EventJson.write(element, incident, viewer));
  }

  /** Returns the events that were written. */
  private List<RecordedEvent> writeEvents(JsonGenerator json, List<RecordedEvent> all)
      throws IOException {
    List<RecordedEvent> events =
        all.stream().filter(event -> event.lastMillis() >= fromMillis).toList();
    int excess = Math.max(0, events.size() - request.limit());
    json.writeBooleanField(
        "truncated", excess > 0 || parts.stream().anyMatch(NodePart::isTruncated));
    List<RecordedEvent> newest = events.subList(excess, events.size());
    JsonText.array(
        json, "events", newest, (element, event) -> EventJson.write(element, event, viewer));
    return newest;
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
