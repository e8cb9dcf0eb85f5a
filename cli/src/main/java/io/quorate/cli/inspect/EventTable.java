package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.command.Formats;
import io.quorate.command.table.Table;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A response of {@code /v1/events} as a table. Ages are by the node's clock, not this machine's.
 */
record EventTable(JsonObject history) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private record Row(long timeMillis, String node, String text) {}

  /** Lists of writes have no incidents. */
  private boolean hasIncidents() {
    return history.isArray("incidents");
  }

  /** One line for each incident, or else for each event. */
  List<String> lines(boolean withSteps) {
    List<Row> rows =
        hasIncidents()
            ? incidents(withSteps)
            : events(withSteps).stream().map(event -> event(event, "")).toList();
    if (rows.isEmpty()) {
      return List.of();
    }
    return new Table<>(rows)
        .column(
            "TIME (UTC)", Table.LEFT, row -> TIME.format(Instant.ofEpochMilli(row.timeMillis())))
        .column("AGO", row -> age(row.timeMillis()))
        .column("NODE", Table.LEFT, row -> row.node().isEmpty() ? Cells.MISSING : row.node())
        .column("EVENT", Table.LEFT, Row::text)
        .text(Cells.GAP);
  }

  /** Without the steps, the last key of a delete by prefix stands for all of its keys. */
  private List<JsonObject> events(boolean withSteps) {
    List<JsonObject> events = history.requireObjects("events");
    if (withSteps) {
      return events;
    }
    Map<String, JsonObject> lastKeys = new HashMap<>();
    for (JsonObject event : events) {
      if (event.has("revert_to")) {
        lastKeys.put(event.requireString("revert_to"), event);
      }
    }
    return events.stream()
        .filter(event -> !event.has("revert_to") || lastKeys.containsValue(event))
        .toList();
  }

  private List<Row> incidents(boolean withSteps) {
    Map<String, JsonObject> events = new HashMap<>();
    history.requireObjects("events").forEach(event -> events.put(event.requireString("id"), event));
    List<Row> rows = new ArrayList<>();
    for (JsonObject incident : history.requireObjects("incidents")) {
      // The text may begin with the name that its row already has.
      String name = "^" + Pattern.quote(incident.requireString("node")) + ":? ";
      String text = incident.requireString("text").replaceFirst(name, "");
      rows.add(row(incident, incident.requireBoolean("ongoing") ? text + " (ongoing)" : text));
      if (withSteps) {
        // The limit may have left the oldest steps out.
        incident.getStrings("events").stream()
            .flatMap(id -> Stream.ofNullable(events.get(id)))
            .forEach(step -> rows.add(event(step, "  - ")));
      }
    }
    return rows;
  }

  private Row event(JsonObject event, String indent) {
    long count = event.requireLong("count");
    String repeats =
        count == 1
            ? ""
            : " (" + count + " times, last " + age(event.requireLong("last_time_ms")) + " ago)";
    return row(event, indent + event.requireString("text") + repeats);
  }

  private static Row row(JsonObject json, String text) {
    return new Row(
        json.requireLong("time_ms"),
        Formats.visible(json.requireString("node")),
        Formats.visible(text));
  }

  private String age(long timeMillis) {
    return Cells.duration(history.requireLong("now_ms") - timeMillis);
  }
}
