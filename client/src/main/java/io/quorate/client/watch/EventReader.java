package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.client.call.ErrorCodes;
import io.quorate.client.call.ResponseShape;
import io.quorate.client.call.Results;
import io.quorate.client.call.RevisionText;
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
public final class EventReader {
  /**
   * A step of the watch.
   *
   * @param events one event or those of a batch; none for a heartbeat
   * @param position the revision to resume after
   * @param flowing false if the node ends the stream, or has newer writes that it cannot send yet
   */
  public record Step(List<Event> events, Revision position, boolean flowing) {}

  private final BufferedReader lines;

  private String beforeBatch = "";

  /** Reads the body of a watch's response. */
  public EventReader(InputStream body) {
    this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
  }

  /**
   * The next step. When the stream ends, any part of a batch is dropped: a resumed watch gets all
   * of it.
   */
  public Step next() throws IOException {
    List<Event> events = new ArrayList<>();
    while (true) {
      Map<String, String> fields = readFields();
      if (events.isEmpty()) {
        beforeBatch = fields.getOrDefault("before_batch", "");
      }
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
          return new Step(List.copyOf(events), entry.revision(), /* flowing= */ true);
        }
      } else if (events.isEmpty() && fields.containsKey("id")) {
        String id = fields.getOrDefault("id", "");
        if (!RevisionText.isValid(id)) {
          throw new IOException("the watch has a malformed event ID");
        }
        boolean heldBack = ErrorCodes.HELD_BACK.equals(fields.get("code"));
        return new Step(List.of(), Revision.parse(id), !heldBack && !name.equals("cut"));
      }
    }
  }

  /** The field {@code before_batch} of the latest step; empty if it has none. */
  public String beforeBatch() {
    return beforeBatch;
  }

  /** The fields up to the next blank line. */
  private Map<String, String> readFields() throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.isEmpty()) {
        return fields;
      }
      int colon = line.indexOf(':');
      if (colon >= 0) {
        int value = line.startsWith(": ", colon) ? colon + 2 : colon + 1;
        fields.put(line.substring(0, colon), line.substring(value));
      }
    }
    throw new EOFException("the watch has ended");
  }
}
