package io.quorate.http.watch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import io.quorate.http.keys.read.KeyResponses;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.JsonValueEncoder;
import io.quorate.http.text.LargeJsonObject;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.WatchPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Encodes watch events as server-sent events (WHATWG HTML, section 9.2). Their JSON has no line
 * breaks, so each field is one line.
 *
 * <pre>
 *  id: 3.17                        : watching after 3.16
 *  event: put                      id: 3.16
 *  data: {"key":"a", ... }
 * </pre>
 *
 * An id without data dispatches no event, but updates the client's resume position. Firefox and the
 * npm package {@code eventsource} ignore such an id, so a comment can also be a {@code position}
 * event. {@code EventSource} passes a named event only to listeners of that name. Its fields lack
 * the optional space after the colon, so a parser that looks for {@code "data: "} skips them, too.
 */
public final class EventEncoder {

  private static final byte[] END = bytes("\n\n");

  /** The format of events for all watches of a node. */
  public static final EventTexts.Format FORMAT =
      new EventTexts.Format() {
        @Override
        public byte[] text(Mutation event) {
          return of(event);
        }

        @Override
        public @Nullable Iterator<byte[]> pieces(Mutation event, int maxBytes) {
          byte[] value = event.value();
          return value == null || value.length <= KeyResponses.MAX_UNSTREAMED_BYTES
              ? null
              : EventEncoder.pieces(event, value, maxBytes);
        }
      };

  private EventEncoder() {}

  /** Encodes a comment, which clients ignore, and the id to resume after. */
  static byte[] comment(String text, Revision reached, boolean asEvent) {
    return bytes(commentLines(text, reached, asEvent) + "\n");
  }

  /** A heartbeat. Its code is a field of its own, which {@code EventSource} ignores. */
  static byte[] of(WatchPart.Alive alive, boolean asEvent) {
    String heldBack = alive.heldBack();
    return heldBack == null
        ? comment("nothing new", alive.reached(), asEvent)
        : bytes(
            commentLines(heldBack, alive.reached(), asEvent)
                + "code: "
                + ErrorCode.HELD_BACK.label()
                + "\n\n");
  }

  private static String commentLines(String text, Revision reached, boolean asEvent) {
    String event = asEvent ? "event:position\ndata:{\"resume\":\"" + reached + "\"}\n" : "";
    return ": " + text + "\nid: " + reached + "\n" + event;
  }

  public static byte[] of(Mutation event) {
    return event(event.revision(), event.isDelete() ? "delete" : "put", json(event));
  }

  private static Iterator<byte[]> pieces(Mutation event, byte[] value, int maxBytes) {
    byte[] prefix = eventPrefix(event.revision(), "put");
    byte[] key =
        JsonText.objectPrefix(json -> json.writeStringField("key", event.key().toString()));
    byte[] metadata = JsonText.objectSuffix(json -> writeMetadata(json, event));
    return new LargeJsonObject(
        concat(prefix, key), new JsonValueEncoder(value, maxBytes), concat(metadata, END));
  }

  static byte[] of(WatchPart.Cut cut) {
    return event(
        cut.resume(),
        "cut",
        JsonText.object(
            json -> {
              json.writeStringField("resume", cut.resume().toString());
              json.writeStringField("reason", cut.reason());
              json.writeStringField("code", cut.code().label());
            }));
  }

  private static byte[] event(Revision id, String kind, byte[] data) {
    return concat(eventPrefix(id, kind), data, END);
  }

  private static byte[] eventPrefix(Revision id, String kind) {
    return bytes("id: " + id + "\nevent: " + kind + "\ndata: ");
  }

  private static byte[] concat(byte[]... parts) {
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
          writeMetadata(json, event);
        });
  }

  private static void writeMetadata(JsonGenerator json, Mutation event) throws IOException {
    json.writeNumberField("version", event.version());
    json.writeNumberField("epoch", event.epoch());
    if (event.attributes().expiresAtMillis() != 0) {
      json.writeNumberField("expires_at_ms", event.attributes().expiresAtMillis());
    }
    KeyResponses.writeGrace(json, event.attributes().graceMillis());
    KeyResponses.writeLease(json, event.attributes().lease());
    if (event.attributes().mutationsAfter() > 0) {
      json.writeBooleanField("more", true);
    }
    if (event.attributes().expiry()) {
      json.writeBooleanField("expired", true);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
