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
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What an {@code Operation} consists of, and its encoding in a request.
 *
 * @param value for an add, the amount in decimal
 */
@SuppressWarnings("ArrayRecordComponent") // sent, never compared
public record Item(
    Kind kind,
    String key,
    byte[] value,
    @Nullable Lifetime lifetime,
    @Nullable Precondition condition) {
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

  /** An item with neither a lifetime nor a condition. */
  public Item(Kind kind, String key, byte[] value) {
    this(kind, key, value, null, null);
  }

  /** An item that also has no value. */
  public Item(Kind kind, String key) {
    this(kind, key, new byte[0]);
  }

  public Item withLifetime(@Nullable Lifetime other) {
    return new Item(kind, key, value, other, condition);
  }

  public Item withCondition(Precondition other) {
    return new Item(kind, key, value, lifetime, other);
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
    return new Item(kind, item.getString("key", ""))
        .withCondition(new Precondition.Matches(item.getString("if_match", ANY)));
  }

  /** Whether the operation gets a version. */
  public boolean isWrite() {
    return kind != Kind.CHECK && kind != Kind.GET;
  }

  public boolean hasCondition() {
    return condition != null;
  }

  boolean hasLease() {
    return lifetime instanceof Lifetime.Leased;
  }

  /** Whether the name of the lease may now be that of a successor. */
  boolean hasEndedLease() {
    BooleanSupplier ended = lifetime instanceof Lifetime.Leased lease ? lease.ended() : null;
    return ended != null && ended.getAsBoolean();
  }

  public boolean keepsTtl() {
    return lifetime instanceof Lifetime.Keep;
  }

  /** Whether the operation depends on the current state of its key. */
  boolean isConditional() {
    return hasCondition() || keepsTtl() || hasLease() || kind == Kind.ADD;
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
    return condition instanceof Precondition.Matches match && !match.revision().equals(ANY);
  }

  public Request toRequest() {
    if (!isWrite()) {
      throw new IllegalArgumentException("a check or get writes nothing; pass it to execute");
    }
    // An expected value can be too long for a query.
    if (kind == Kind.ADD || condition instanceof Precondition.HasValue) {
      return toRequest(List.of(this));
    }
    Request request = Request.ofKey(kind.name(), key).withBody(value);
    if (lifetime != null) {
      for (Map.Entry<String, String> field : lifetime.fields()) {
        request = request.withParameter(field.getKey(), field.getValue());
      }
    }
    if (condition instanceof Precondition.Matches match) {
      String revision = match.revision();
      return request.withHeader("If-Match", revision.equals(ANY) ? ANY : '"' + revision + '"');
    }
    return condition instanceof Precondition.Absent
        ? request.withHeader("If-None-Match", ANY)
        : request;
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
    if (lifetime != null) {
      for (Map.Entry<String, String> field : lifetime.fields()) {
        json.writeStringField(field.getKey(), field.getValue());
      }
    }
    if (condition instanceof Precondition.Matches match) {
      json.writeStringField("if_match", match.revision());
    } else if (condition instanceof Precondition.Absent) {
      json.writeStringField("if_none_match", ANY);
    } else if (condition instanceof Precondition.HasValue expected) {
      writeBase64(json, "if_value_base64", expected.value());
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
