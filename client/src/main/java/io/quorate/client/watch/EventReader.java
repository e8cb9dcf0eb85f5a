package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.call.Results;
import io.quorate.client.http.JsonObject;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the server-sent events of one watch connection, a whole write at a time. */
final class EventReader {
  /**
   * A step of the watch.
   *
   * @param events one event or those of a batch; none for a heartbeat
   * @param position the revision to resume after
   */
  record Step(List<Event> events, Revision position) {}

  private final BufferedReader lines;

  EventReader(InputStream body) {
    this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
  }

  /**
   * The next step. When the stream ends, any part of a batch is dropped: a resumed watch gets all
   * of it.
   */
  Step next() throws IOException {
    List<Event> events = new ArrayList<>();
    while (true) {
      Map<String, String> fields = readFields();
      String name = fields.getOrDefault("event", "");
      if (name.equals("put") || name.equals("delete")) {
        JsonObject data =
            JsonObject.parse(fields.getOrDefault("data", "").getBytes(StandardCharsets.UTF_8));
        if (!ResponseShape.isEntry(data, name.equals("put"))) {
          throw new IOException("the watch has a malformed event");
        }
        Event.Type deletion =
            data.getBoolean("expired", false) ? Event.Type.EXPIRE : Event.Type.DELETE;
        KeyValue entry = Results.entry(data);
        events.add(new Event(name.equals("put") ? Event.Type.PUT : deletion, entry));
        if (!data.getBoolean("more", false)) {
          return new Step(List.copyOf(events), entry.revision());
        }
      } else if (events.isEmpty() && fields.containsKey("id")) {
        String id = fields.getOrDefault("id", "");
        if (!Results.isRevision(id)) {
          throw new IOException("the watch has a malformed event ID");
        }
        return new Step(List.of(), Revision.parse(id));
      }
    }
  }

  /** The fields up to the next blank line. */
  private Map<String, String> readFields() throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.isEmpty()) {
        return fields;
      }
      int colon = line.indexOf(": ");
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 2));
      }
    }
    throw new EOFException("the watch has ended");
  }
}
