package io.quorate.http.keys.write;

import io.quorate.access.Secrets;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.Revision;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.SequenceHeader;
import io.quorate.http.text.ValidationErrors;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An {@code Idempotency-Key}: opaque text, or a {@link SequenceHeader}. A digest of the changes,
 * keys and conditions shows whether a request that reuses the key is a true retry. The timeout and
 * the quorum are not part of the digest.
 */
public final class IdempotencyKey {

  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /** Precedes a lease in a digest, and differs from every {@link #kind}. */
  private static final byte WITH_LEASE = -1;

  /** Precedes a grace period in the same way. */
  private static final byte WITH_GRACE = -2;

  /** Precedes the value that a condition expects. */
  private static final byte WITH_EXPECTED_VALUE = -3;

  /** Precedes the time to live of a new counter. */
  private static final byte WITH_TTL_IF_NEW = -4;

  private final RequestId id;
  private final long timeMillis;

  private IdempotencyKey(RequestId id, long timeMillis) {
    this.id = id;
    this.timeMillis = timeMillis;
  }

  private static Optional<IdempotencyKey> of(SequenceHeader header) {
    return Optional.of(new IdempotencyKey(header.sequence(), header.timeMillis()));
  }

  /** Returns the idempotency key, if the request has one. */
  static Optional<IdempotencyKey> of(Exchange exchange, ValidationErrors errors) {
    SequenceHeader parsed = exchange.request().sequence();
    if (parsed != null) {
      return of(parsed);
    }
    List<String> fields =
        exchange.request().headers().isEmpty()
            ? List.of()
            : exchange.request().headers().getAll(SequenceHeader.NAME);
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    String id = fields.get(0).strip();
    if (fields.size() == 1 && id.startsWith("client=") && id.contains(" ")) {
      SequenceHeader header = SequenceHeader.parse(id);
      return header == null
          ? errors.badRequest(
              "the Idempotency-Key of a sequenced write takes client=<32 hexadecimal digits>"
                  + " slot=<0 to 65535> seq=<1 or more> time=<milliseconds since 1970>",
              Optional.empty())
          : of(header);
    }
    boolean isVisible = id.chars().allMatch(character -> character > ' ' && character < 0x7f);
    return fields.size() > 1 || id.isEmpty() || id.length() > Receipt.MAX_ID_LENGTH || !isVisible
        ? errors.badRequest(
            "Idempotency-Key: "
                + PercentEncoding.excerpt(String.join(",", fields))
                + ": it takes 1 to "
                + Receipt.MAX_ID_LENGTH
                + " visible ASCII characters, once",
            Optional.empty())
        : Optional.of(new IdempotencyKey(new RequestId.Text(id), 0));
  }

  /** Returns the key with the digest of these changes, or null if there is no key. */
  static WriteRequest.@Nullable Idempotency withDigest(
      Optional<IdempotencyKey> key, List<Change> changes) {
    if (key.isEmpty()) {
      return null;
    }
    return key.get()
        .with(key.get().id instanceof Sequence ? checksum(changes) : fingerprint(changes));
  }

  /**
   * Returns the key with the digest of a delete by prefix, whichever keys that finds; null if there
   * is no key.
   */
  public static WriteRequest.@Nullable Idempotency withDigest(
      Optional<IdempotencyKey> key, Key prefix, Key after) {
    if (key.isEmpty()) {
      return null;
    }
    MessageDigest digest = Secrets.sha256();
    add(digest, new byte[0]); // no change has an empty key
    add(digest, prefix.bytes());
    add(digest, after.bytes());
    return key.get().with(fingerprint(digest));
  }

  private WriteRequest.Idempotency with(Receipt.Fingerprint fingerprint) {
    // A client can steer a checksum. The sums of its batch must not be read as a list's skips.
    Receipt.Fingerprint unlikeAList =
        fingerprint.listItems() == 0
            ? fingerprint
            : new Receipt.Fingerprint(fingerprint.high(), fingerprint.low() + 1);
    return new WriteRequest.Idempotency(id, unlikeAList, timeMillis, null);
  }

  /** Far cheaper than a digest, and enough to catch a client that reuses its own number. */
  private static Receipt.Fingerprint checksum(List<Change> changes) {
    var content = new CRC32C();
    long shape = 0;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      byte[] value = change.value();
      content.update(change.key().bytes());
      if (value != null) {
        content.update(value);
      }
      if (!change.condition().equals(Condition.NONE)) {
        content.update(text(change.condition()).getBytes(StandardCharsets.UTF_8));
      }
      ByteBuffer expected = change.condition().value();
      if (expected != null) {
        content.update(expected.duplicate());
        shape = shape * MULTIPLIER + expected.capacity() + 1;
      }
      if (ttlIfNewMillis(change) != 0) {
        shape = shape * MULTIPLIER + ttlIfNewMillis(change);
      }
      shape = shape * MULTIPLIER + change.key().bytes().length;
      shape = shape * MULTIPLIER + (value == null ? -1 : value.length);
      shape = shape * MULTIPLIER + change.ttlMillis();
      if (change.graceMillis() != 0) {
        shape = shape * MULTIPLIER + change.graceMillis();
      }
      Key lease = change.lease();
      if (lease != null) {
        content.update(lease.bytes());
      }
      if (change.hasResult()) {
        shape = (shape * MULTIPLIER + kind(change)) * MULTIPLIER + amount(change);
      }
    }
    return new Receipt.Fingerprint(content.getValue(), shape);
  }

  private static Receipt.Fingerprint fingerprint(List<Change> changes) {
    MessageDigest digest = Secrets.sha256();
    for (Change change : changes) {
      add(digest, change.key().bytes());
      Key lease = change.lease();
      if (lease != null) {
        digest.update(WITH_LEASE);
        add(digest, lease.bytes());
      }
      if (change.graceMillis() != 0) {
        digest.update(WITH_GRACE);
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, change.graceMillis()));
      }
      ByteBuffer expected = change.condition().value();
      if (expected != null) {
        digest.update(WITH_EXPECTED_VALUE);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, expected.capacity()));
        digest.update(expected.duplicate());
      }
      if (ttlIfNewMillis(change) != 0) {
        digest.update(WITH_TTL_IF_NEW);
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, ttlIfNewMillis(change)));
      }
      byte[] value = change.value();
      digest.update((byte) kind(change));
      if (change.hasSum()) {
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, amount(change)));
      }
      add(digest, value == null ? new byte[0] : value);
      digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, change.ttlMillis()));
      add(digest, text(change.condition()).getBytes(StandardCharsets.UTF_8));
    }
    return fingerprint(digest);
  }

  private static Receipt.Fingerprint fingerprint(MessageDigest digest) {
    ByteBuffer bytes = ByteBuffer.wrap(digest.digest());
    return new Receipt.Fingerprint(bytes.getLong(), bytes.getLong());
  }

  /** Stored receipts depend on these numbers. */
  private static int kind(Change change) {
    return switch (change.kind()) {
      case WRITE -> change.value() == null ? 0 : 1;
      case ADD -> 2;
      case CHECK -> 3;
      case GET -> 4;
      case UPDATE, DEPEND, REQUIRE_LEASE ->
          throw new IllegalArgumentException("no client sends " + change.kind());
    };
  }

  private static long amount(Change change) {
    return change.kind() == Operation.Kind.ADD ? change.add().amount() : 0;
  }

  /** {@link KeptLifetime#NEVER_NEW} is an implied condition, which is no part of a digest. */
  private static long ttlIfNewMillis(Change change) {
    return change.kind() == Operation.Kind.ADD ? Math.max(0, change.add().ttlIfNewMillis()) : 0;
  }

  private static void add(MessageDigest digest, byte[] bytes) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
    digest.update(bytes);
  }

  private static String text(Condition condition) {
    return text(condition.match()) + ";" + text(condition.noneMatch());
  }

  private static String text(@Nullable EntityTags tags) {
    if (tags == null) {
      return "-";
    }
    return tags.any()
        ? "*"
        : String.join(",", tags.revisions().stream().map(Revision::toString).toList());
  }
}
