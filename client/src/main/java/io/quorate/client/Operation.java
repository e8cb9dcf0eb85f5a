package io.quorate.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A write of one key with its options, or a check or read of one in a batch. Immutable.
 *
 * <pre>
 * {@code client.write(Operation.put("key", "value").ttl(Duration.ofMinutes(5)).ifAbsent(), Quorum.ALL);}
 * </pre>
 */
public final class Operation {
  private static final JsonFactory JSON = new JsonFactory();
  private static final String ANY = "*";

  /**
   * Precedes the value of {@code ttl}, which nodes that would ignore a grace period then refuse.
   */
  static final String GRACED = "graced:";

  /** A larger value costs more in Base64 than a request of its own. */
  private static final int MAX_LISTED_VALUE_BYTES = 2 << 10;

  /** A key of this length has at most 512 bytes. */
  private static final int MAX_LISTED_KEY_CHARS = 170;

  /** The field names of an item, and its times. */
  private static final int ITEM_BYTES = 64;

  enum Kind {
    PUT,
    DELETE,
    PATCH,
    ADD,
    CHECK,
    GET
  }

  private final Kind kind;
  private final String key;

  /** For an add, the amount in decimal. */
  private final byte[] value;

  /** As the API takes it; empty for none, like the next two fields. */
  private final String ttl;

  /** Invariant: empty unless {@link #ttl} is a duration. */
  private final String grace;

  /** The revision that the key must have, or {@link #ANY}. */
  private final String match;

  private final boolean absent;

  /** The key of the lease; empty for none. */
  private final String lease;

  /** Null unless the lease was given as a {@link Lease}. */
  private final @Nullable Lease owner;

  private Operation(Kind kind, String key, byte[] value, String ttl, String match, boolean absent) {
    this(kind, key, value, ttl, "", match, absent, "", null);
  }

  private Operation(
      Kind kind,
      String key,
      byte[] value,
      String ttl,
      String grace,
      String match,
      boolean absent,
      String lease,
      @Nullable Lease owner) {
    this.kind = kind;
    this.key = key;
    this.value = value;
    this.ttl = ttl;
    this.grace = grace;
    this.match = match;
    this.absent = absent;
    this.lease = lease;
    this.owner = owner;
  }

  /** Stores a copy of the value. */
  public static Operation put(String key, byte[] value) {
    return new Operation(Kind.PUT, key, value.clone(), "", "", false);
  }

  /** Stores the text as UTF-8. */
  public static Operation put(String key, String value) {
    return put(key, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Succeeds whether or not the key exists. */
  public static Operation delete(String key) {
    return new Operation(Kind.DELETE, key, new byte[0], "", "", false);
  }

  /**
   * Gives the current value a new time to live, and a new revision. Its condition fails if there is
   * no value. Not for batches.
   */
  public static Operation renew(String key, Duration ttl) {
    return new Operation(Kind.PATCH, key, new byte[0], "", ANY, false).ttl(ttl);
  }

  /**
   * Adds to a 64-bit decimal integer. An absent key counts as 0. Keeps the time to live, unless
   * given one.
   */
  public static Operation add(String key, long amount) {
    return new Operation(
        Kind.ADD, key, Long.toString(amount).getBytes(StandardCharsets.US_ASCII), "", "", false);
  }

  /**
   * A condition of a batch, without a write: that the key exists, unless given another condition.
   */
  public static Operation check(String key) {
    return new Operation(Kind.CHECK, key, new byte[0], "", ANY, false);
  }

  /** Reads a key as it is before the batch, see {@link BatchResult#value}. */
  public static Operation get(String key) {
    return new Operation(Kind.GET, key, new byte[0], "", "", false);
  }

  /**
   * What ordering and retries need to know about the items of a JSON batch; none if it is
   * malformed.
   */
  static List<Operation> outline(String items) {
    byte[] wrapped = ("{\"items\":" + items + "}").getBytes(StandardCharsets.UTF_8);
    return JsonObject.parse(wrapped).getObjects("items").stream().map(Operation::outline).toList();
  }

  private static Operation outline(JsonObject item) {
    Kind kind =
        switch (item.getString("op", "")) {
          case "check" -> Kind.CHECK;
          case "get" -> Kind.GET;
          default -> Kind.PUT;
        };
    return new Operation(
        kind, item.getString("key", ""), new byte[0], "", item.getString("if_match", ANY), false);
  }

  /** The value is deleted after this time. */
  public Operation ttl(Duration time) {
    return new Operation(
        kind, key, value, format("a time to live", time), grace, match, absent, "", null);
  }

  /**
   * The value does not expire during an outage in which nobody can renew it, nor until this long
   * after writes are possible again. Follows {@link #ttl} or {@link #renew}; a renewal without a
   * grace period removes it. The write fails with a {@link RejectedException} while a node is of
   * release 1.1 or earlier.
   */
  public Operation grace(Duration time) {
    if (ttl.isEmpty() || ttl.equals("keep")) {
      throw new IllegalArgumentException("a grace period extends a time to live; call ttl first");
    }
    return new Operation(
        kind, key, value, ttl, format("a grace period", time), match, absent, "", null);
  }

  private static String format(String subject, Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(subject + " is 1 ms or more, not " + time);
    }
    if (TimeUnit.NANOSECONDS.convert(time) == Long.MAX_VALUE) {
      throw new IllegalArgumentException(subject + " of " + time + " is too long");
    }
    return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
  }

  /** The value has the expiry and grace period of the current one, or belongs to the same lease. */
  public Operation keepTtl() {
    return new Operation(kind, key, value, "keep", match, absent);
  }

  /**
   * As {@link #lease(String)}, but once this lease has {@linkplain Lease#ended ended}, the
   * operation's condition fails even if another lease has taken its name.
   */
  public Operation lease(Lease owner) {
    return lease(owner.key(), owner);
  }

  /**
   * The value is deleted together with this key, which must have a time to live. The operation's
   * condition fails if there is no such key. Replaces a time to live, and is replaced by one.
   */
  public Operation lease(String leaseKey) {
    return lease(leaseKey, null);
  }

  private Operation lease(String leaseKey, @Nullable Lease leaseOwner) {
    if ((kind != Kind.PUT && kind != Kind.ADD) || leaseKey.isEmpty()) {
      throw new IllegalArgumentException(
          "only a put or an add takes a lease, whose key is not empty");
    }
    return new Operation(kind, key, value, "", "", match, absent, leaseKey, leaseOwner);
  }

  /**
   * Applies only if the key has this revision. Replaces any other condition, as do the next two.
   */
  public Operation ifMatch(Revision revision) {
    return new Operation(kind, key, value, ttl, grace, revision.toString(), false, lease, owner);
  }

  public Operation ifPresent() {
    return new Operation(kind, key, value, ttl, grace, ANY, false, lease, owner);
  }

  public Operation ifAbsent() {
    return new Operation(kind, key, value, ttl, grace, "", true, lease, owner);
  }

  String key() {
    return key;
  }

  Kind kind() {
    return kind;
  }

  /** Whether the operation gets a version. */
  boolean isWrite() {
    return kind != Kind.CHECK && kind != Kind.GET;
  }

  boolean hasCondition() {
    return absent || !match.isEmpty();
  }

  boolean hasLease() {
    return !lease.isEmpty();
  }

  /** Whether the name of the lease may now be that of a successor. */
  boolean hasEndedLease() {
    return owner != null && owner.hasEnded();
  }

  /** What a read finds after this put or delete. */
  Optional<KeyValue> writtenValue() {
    return kind == Kind.PUT
        ? Optional.of(new KeyValue(key, value, Revision.NONE))
        : Optional.empty();
  }

  /** One write with the effect of an earlier one followed by this one. */
  Operation replacing(Operation earlier) {
    return ttl.equals("keep")
        ? new Operation(
            kind,
            key,
            value,
            earlier.ttl,
            earlier.grace,
            match,
            absent,
            earlier.lease,
            earlier.owner)
        : this;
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
  boolean failsForGood() {
    return !match.isEmpty() && !match.equals(ANY);
  }

  Request toRequest() {
    if (!isWrite()) {
      throw new IllegalArgumentException("a check or get writes nothing; pass it to execute");
    }
    if (kind == Kind.ADD) {
      return toRequest(List.of(this));
    }
    Request request = Request.ofKey(kind.name(), key).withBody(value);
    if (!grace.isEmpty()) {
      request = request.withParameter("ttl", GRACED + ttl).withParameter("grace", grace);
    } else if (!ttl.isEmpty()) {
      request = request.withParameter("ttl", ttl);
    }
    if (!lease.isEmpty()) {
      // An earlier release would ignore the lease, but refuses this ttl.
      request = request.withParameter("lease", lease).withParameter("ttl", "lease");
    }
    if (!match.isEmpty()) {
      request = request.withHeader("If-Match", match.equals(ANY) ? ANY : '"' + match + '"');
    }
    return absent ? request.withHeader("If-None-Match", ANY) : request;
  }

  static Request toRequest(List<Operation> batch) {
    return toRequest("/v1/batch", batch);
  }

  /** A null item is one that was withdrawn from a list. */
  static Request toRequest(String path, List<? extends @Nullable Operation> items) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(body)) {
      json.writeStartArray();
      for (Operation operation : items) {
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
      json.writeBinaryField("value_base64", value);
    } else if (kind == Kind.ADD) {
      json.writeFieldName("amount");
      json.writeNumber(new String(value, StandardCharsets.US_ASCII));
    }
    if (!ttl.isEmpty()) {
      json.writeStringField("ttl", ttl);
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
}
