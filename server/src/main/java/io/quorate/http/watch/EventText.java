package io.quorate.http.watch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.http.keys.KeyResponses;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.LargeObject;
import io.quorate.http.text.ValueText;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.WatchPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The events of a watch as server-sent events (WHATWG HTML, section 9.2). Their JSON has no line
 * ends, so each field is one line.
 *
 * <pre>
 *  id: 3.17                        : watching after 3.16
 *  event: put                      id: 3.16
 *  data: {"key":"a", ... }
 * </pre>
 *
 * An id without data is no event, but tells the client where to resume.
 */
public final class EventText {

  private static final byte[] END = bytes("\n\n");

  /** The format of events for all watches of a node. */
  public static final EventTexts.Format FORMAT =
      new EventTexts.Format() {
        @Override
        public byte[] text(Mutation event) {
          return of(event);
        }

        @Override
        public @Nullable Iterator<byte[]> pieces(Mutation event, int mostBytes) {
          byte[] value = event.value();
          return value == null || value.length <= KeyResponses.MOST_BYTES_AT_ONCE
              ? null
              : EventText.pieces(event, value, mostBytes);
        }
      };

  private EventText() {}

  /** A comment, which clients ignore, and the id after which they resume from then on. */
  static byte[] comment(String text, Revision reached) {
    return bytes(": " + text + "\nid: " + reached + "\n\n");
  }

  public static byte[] of(Mutation event) {
    return event(event.revision(), event.isDelete() ? "delete" : "put", json(event));
  }

  private static Iterator<byte[]> pieces(Mutation event, byte[] value, int mostBytes) {
    byte[] begin = beginning(event.revision(), "put");
    byte[] key = JsonText.beginning(json -> json.writeStringField("key", event.key().toString()));
    byte[] facts = JsonText.ending(json -> writeFacts(json, event));
    return new LargeObject(joined(begin, key), new ValueText(value, mostBytes), joined(facts, END));
  }

  static byte[] of(WatchPart.Alive alive) {
    String held = alive.heldBack();
    return comment(held == null ? "nothing new" : held, alive.reached());
  }

  static byte[] of(WatchPart.Cut cut) {
    return event(
        cut.resume(),
        "cut",
        JsonText.object(
            json -> {
              json.writeStringField("resume", cut.resume().toString());
              json.writeStringField("reason", cut.reason());
            }));
  }

  private static byte[] event(Revision id, String kind, byte[] data) {
    return joined(beginning(id, kind), data, END);
  }

  private static byte[] beginning(Revision id, String kind) {
    return bytes("id: " + id + "\nevent: " + kind + "\ndata: ");
  }

  private static byte[] joined(byte[]... parts) {
    int bytes = 0;
    for (byte[] part : parts) {
      bytes += part.length;
    }
    ByteBuffer all = ByteBuffer.allocate(bytes);
    for (byte[] part : parts) {
      all.put(part);
    }
    return all.array();
  }

  private static byte[] json(Mutation event) {
    return JsonText.object(
        json -> {
          json.writeStringField("key", event.key().toString());
          byte[] value = event.value();
          if (value != null) {
            KeyResponses.value(json, value);
          }
          writeFacts(json, event);
        });
  }

  private static void writeFacts(JsonGenerator json, Mutation event) throws IOException {
    json.writeNumberField("version", event.version());
    json.writeNumberField("epoch", event.epoch());
    if (event.attributes().expiresAtMillis() != 0) {
      json.writeNumberField("expires_at_ms", event.attributes().expiresAtMillis());
    }
    if (event.attributes().expiry()) {
      json.writeBooleanField("expired", true);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
