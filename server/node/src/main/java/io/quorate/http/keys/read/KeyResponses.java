package io.quorate.http.keys.read;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Condition;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.write.WriteResponses;
import io.quorate.http.text.AcceptHeader;
import io.quorate.http.text.AsciiText;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.JsonValueEncoder;
import io.quorate.http.text.LargeJsonObject;
import io.quorate.http.text.PercentEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Builds the responses to key reads. */
public final class KeyResponses {

  private static final AsciiString VARY =
      Response.field(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT);
  private static final AsciiString VALUE_HEADERS =
      VARY.concat(Response.field(AsciiString.cached("x-content-type-options"), "nosniff"));

  /** Larger values are converted to JSON incrementally while they are sent. */
  public static final int MAX_UNSTREAMED_BYTES = 64 << 10;

  /** JSON produced per event loop task: well under a millisecond, as there may be many readers. */
  public static final int PIECE_BYTES = 48 << 10;

  private KeyResponses() {}

  /**
   * Returns the entry's value as raw bytes or JSON, 404 if the entry is null or a tombstone, or 412
   * or 304 if the condition fails.
   */
  static Response of(Exchange exchange, ReadRequest read, @Nullable Entry entry, Store store) {
    Condition condition = read.condition();
    if (!condition.matches(entry)) {
      return preconditionFailed(condition, entry).toResponse().with(VARY);
    }
    if (entry != null && !condition.matchesNone(entry)) {
      return Response.notModified(entry.revision()).with(VARY);
    }
    return of(exchange, read.key(), entry, store);
  }

  private static Problem preconditionFailed(Condition condition, @Nullable Entry entry) {
    Problem problem =
        Problem.of(
            ErrorCode.CONDITION_UNMET,
            "the key does not meet the condition on this node"
                + (condition.matchIsWeak() ? WriteResponses.WEAK_TAG : ""));
    return entry == null || entry.isTombstone() ? problem : problem.etag(entry.revision());
  }

  private static Response of(Exchange exchange, Key key, @Nullable Entry entry, Store store) {
    byte[] value = entry == null ? null : entry.value();
    if (entry == null || value == null) {
      // The revision is no entity tag, because a client could take that for a value's revision.
      return Problem.of(ErrorCode.NO_SUCH_KEY, "this node has no such key")
          .revision("revision", store.absentAt(entry))
          .toResponse()
          .with(VARY);
    }
    boolean json =
        AcceptHeader.prefersJson(
            exchange.request().headers().getAll(HttpHeaderNames.ACCEPT), entry.isEphemeral());
    if (json && value.length > MAX_UNSTREAMED_BYTES) {
      return Response.ofParts(
              Response.JSON, new IteratorBody(largeJson(key, entry, value, store), value.length))
          .of(entry.revision())
          .with(VALUE_HEADERS);
    }
    return new Response(
        HttpResponseStatus.OK,
        json ? Response.JSON : Response.OCTETS,
        entry.revision(),
        VALUE_HEADERS,
        Unpooled.wrappedBuffer(json ? json(key, entry, value, store) : value));
  }

  public static byte[] json(Key key, Entry entry, byte[] value, Store store) {
    return JsonText.object(
        json -> {
          json.writeStringField("key", key.toString());
          value(json, value);
          writeMetadata(json, entry, store);
        });
  }

  public static LargeJsonObject largeJson(Key key, Entry entry, byte[] value, Store store) {
    return new LargeJsonObject(
        JsonText.objectPrefix(json -> json.writeStringField("key", key.toString())),
        new JsonValueEncoder(value, PIECE_BYTES),
        JsonText.objectSuffix(json -> writeMetadata(json, entry, store)));
  }

  public static void writeMetadata(JsonGenerator json, Entry entry, Store store)
      throws IOException {
    json.writeNumberField("version", entry.version());
    json.writeNumberField("epoch", entry.epoch());
    writeLifetime(json, entry, store);
  }

  /** Writes when the value expires, or the lease with which it does. */
  public static void writeLifetime(JsonGenerator json, Entry entry, Store store)
      throws IOException {
    if (entry.expiresAtMillis() != 0) {
      json.writeNumberField("expires_at_ms", store.wallMillis(entry.expiresAtMillis()));
    }
    writeGrace(json, entry.graceMillis());
    writeLease(json, entry.lease());
  }

  /** Writes the field {@code grace_ms}, if there is a grace period. */
  public static void writeGrace(JsonGenerator json, long graceMillis) throws IOException {
    if (graceMillis != 0) {
      json.writeNumberField("grace_ms", graceMillis);
    }
  }

  /** Writes the field {@code lease}, if there is one. */
  public static void writeLease(JsonGenerator json, @Nullable Key lease) throws IOException {
    if (lease != null) {
      json.writeStringField("lease", lease.toString());
    }
  }

  /** Writes the value as {@code value} if it is UTF-8, otherwise as {@code value_base64}. */
  public static void value(JsonGenerator json, byte[] value) throws IOException {
    byte[] escaped = AsciiText.tryEscape(value);
    if (escaped != null) {
      json.writeFieldName("value");
      json.writeRawUTF8String(escaped, 0, escaped.length);
    } else if (PercentEncoding.isUtf8(value)) {
      json.writeFieldName("value");
      json.writeString(new String(value, StandardCharsets.UTF_8));
    } else {
      json.writeBinaryField("value_base64", value);
    }
  }
}
