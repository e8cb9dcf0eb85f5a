package io.quorate.client.call;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.thread.WeakBuffersFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What an {@code Operation} consists of, and its encoding in a request. Texts are as the API takes
 * them, and empty for none.
 *
 * @param value for an add, the amount in decimal
 * @param grace empty unless {@code ttl} is a duration
 * @param match the revision that the key must have, or {@link #ANY}
 * @param lease the key of the lease
 * @param leaseEnded null unless the lease was given as a {@code Lease}
 * @param expected the value that the key must have; null for no such condition
 */
@SuppressWarnings("ArrayRecordComponent") // sent, never compared
public record Item(
    Kind kind,
    String key,
    byte[] value,
    String ttl,
    String grace,
    String match,
    boolean absent,
    String lease,
    @Nullable BooleanSupplier leaseEnded,
    byte @Nullable [] expected,
    String ttlIfNew) {
  private static final JsonFactory JSON = new WeakBuffersFactory();
  public static final String ANY = "*";

  /** A larger value costs more in Base64 than a request of its own. */
  private static final int MAX_LISTED_VALUE_BYTES = 2 << 10;

  /** A key of this length has at most 512 bytes. */
  private static final int MAX_LISTED_KEY_CHARS = 170;

  /** The field names of an item, and its times. */
  private static final int ITEM_BYTES = 64;

  public enum Kind {
    PUT,
    DELETE,
    PATCH,
    ADD,
    CHECK,
    GET
  }

  /**
   * What ordering and retries need to know about the items of a JSON batch; none if it is
   * malformed.
   */
  static List<Item> outline(String items) {
    byte[] wrapped = ("{\"items\":" + items + "}").getBytes(StandardCharsets.UTF_8);
    return JsonObject.parse(wrapped).getObjects("items").stream().map(Item::outline).toList();
  }

  private static Item outline(JsonObject item) {
    Kind kind =
        switch (item.getString("op", "")) {
          case "check" -> Kind.CHECK;
          case "get" -> Kind.GET;
          default -> Kind.PUT;
        };
    return new Item(
        kind,
        item.getString("key", ""),
        new byte[0],
        "",
        "",
        item.getString("if_match", ANY),
        false,
        "",
        null,
        null,
        "");
  }

  /** Whether the operation gets a version. */
  public boolean isWrite() {
    return kind != Kind.CHECK && kind != Kind.GET;
  }

  public boolean hasCondition() {
    return absent || !match.isEmpty() || expected != null;
  }

  boolean hasLease() {
    return !lease.isEmpty();
  }

  /** Whether the name of the lease may now be that of a successor. */
  boolean hasEndedLease() {
    return leaseEnded != null && leaseEnded.getAsBoolean();
  }

  /** Whether the operation depends on the current state of its key. */
  boolean isConditional() {
    return hasCondition() || ttl.equals("keep") || hasLease() || kind == Kind.ADD;
  }

  /** Whether a list of writes takes the operation. Its key is then known to be valid. */
  boolean fitsInList() {
    boolean plain =
        kind == Kind.ADD
            ? !hasCondition() && !hasLease()
            : (kind == Kind.PUT || kind == Kind.DELETE) && !isConditional();
    if (!plain
        || value.length > MAX_LISTED_VALUE_BYTES
        || key.isEmpty()
        || key.length() > MAX_LISTED_KEY_CHARS) {
      return false;
    }
    for (int i = 0; i < key.length(); i++) {
      if (Character.isSurrogate(key.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /** About the size of the operation in JSON. */
  int itemBytes() {
    return ITEM_BYTES + key.length() + value.length * 4 / 3;
  }

  /** Whether the condition can never hold again once it has failed. */
  public boolean failsForGood() {
    return !match.isEmpty() && !match.equals(ANY);
  }

  public Request toRequest() {
    if (!isWrite()) {
      throw new IllegalArgumentException("a check or get writes nothing; pass it to execute");
    }
    // An expected value can be too long for a query.
    if (kind == Kind.ADD || expected != null) {
      return toRequest(List.of(this));
    }
    Request request = Request.ofKey(kind.name(), key).withBody(value);
    if (!ttl.isEmpty()) {
      request = request.withParameter("ttl", ttl);
    }
    if (!grace.isEmpty()) {
      request = request.withParameter("grace", grace);
    }
    if (!lease.isEmpty()) {
      request = request.withParameter("lease", lease);
    }
    if (!match.isEmpty()) {
      request = request.withHeader("If-Match", match.equals(ANY) ? ANY : '"' + match + '"');
    }
    return absent ? request.withHeader("If-None-Match", ANY) : request;
  }

  /** The size of a batch of these items. */
  public static int jsonBytes(List<Item> batch) {
    return toRequest(batch).body().length;
  }

  static Request toRequest(List<Item> batch) {
    return toRequest("/v1/batch", batch);
  }

  /** A null item is one that was withdrawn from a list. */
  static Request toRequest(String path, List<? extends @Nullable Item> items) {
    int bytes = 2;
    for (Item operation : items) {
      bytes += operation == null ? 0 : operation.itemBytes();
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream(bytes);

    try (JsonGenerator json = JSON.createGenerator(body)) {
      json.writeStartArray();
      for (Item operation : items) {
        if (operation == null) {
          json.writeNull();
        } else {
          operation.writeItem(json);
        }
      }
      json.writeEndArray();
    } catch (IOException unencodable) {
      throw new IllegalArgumentException(unencodable.getMessage(), unencodable);
    }
    return Request.of("POST", path).withBody(body.toByteArray());
  }

  private void writeItem(JsonGenerator json) throws IOException {
    if (kind == Kind.PATCH) {
      throw new IllegalArgumentException("a batch takes no renewal; put the value again instead");
    }
    json.writeStartObject();
    json.writeStringField("op", kind.name().toLowerCase(Locale.ROOT));
    json.writeStringField("key", key);
    if (kind == Kind.PUT) {
      writeBase64(json, "value_base64", value);
    } else if (kind == Kind.ADD) {
      json.writeFieldName("amount");
      json.writeNumber(new String(value, StandardCharsets.US_ASCII));
    }
    if (!ttl.isEmpty()) {
      json.writeStringField("ttl", ttl);
    }
    if (!ttlIfNew.isEmpty()) {
      json.writeStringField("ttl_if_new", ttlIfNew);
    }
    if (expected != null) {
      writeBase64(json, "if_value_base64", expected);
    }
    if (!grace.isEmpty()) {
      json.writeStringField("grace", grace);
    }
    if (!lease.isEmpty()) {
      json.writeStringField("lease", lease);
    }
    if (!match.isEmpty()) {
      json.writeStringField("if_match", match);
    }
    if (absent) {
      json.writeStringField("if_none_match", ANY);
    }
    json.writeEndObject();
  }

  /** The JDK's encoder is vectorized, and several times faster than Jackson's. */
  private static void writeBase64(JsonGenerator json, String name, byte[] bytes)
      throws IOException {
    byte[] text = Base64.getEncoder().encode(bytes);
    json.writeFieldName(name);
    json.writeRawUTF8String(text, 0, text.length);
  }
}
