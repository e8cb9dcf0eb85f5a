package io.quorate.http.keys;

import io.netty.util.AsciiString;
import io.quorate.access.Secrets;
import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code Idempotency-Key}. A digest of the changes, keys and conditions shows whether a
 * request that reuses the key is a true retry. The timeout and the quorum are not part of the
 * digest.
 */
final class IdempotencyKey {

  private static final AsciiString HEADER = AsciiString.cached("idempotency-key");

  private IdempotencyKey() {}

  /** Returns the idempotency key, if the request has one. */
  static Optional<String> of(Exchange exchange, ValidationErrors errors) {
    List<String> fields =
        exchange.headers().isEmpty() ? List.of() : exchange.headers().getAll(HEADER);
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    String id = fields.get(0).strip();
    boolean isVisible = id.chars().allMatch(character -> character > ' ' && character < 0x7f);
    return fields.size() > 1 || id.isEmpty() || id.length() > Receipt.MAX_ID_LENGTH || !isVisible
        ? errors.badRequest(
            "Idempotency-Key: "
                + PercentEncoding.excerpt(String.join(",", fields))
                + ": it takes 1 to "
                + Receipt.MAX_ID_LENGTH
                + " visible ASCII characters, once",
            Optional.empty())
        : Optional.of(id);
  }

  /** Returns the key with the digest of these changes, or null if there is no key. */
  static WriteRequest.@Nullable Idempotency withDigest(Optional<String> id, List<Change> changes) {
    return id.isEmpty() ? null : new WriteRequest.Idempotency(id.get(), fingerprint(changes));
  }

  /**
   * Returns the key with the digest of a delete by prefix, whichever keys that finds; null if there
   * is no key.
   */
  static WriteRequest.@Nullable Idempotency withDigest(Optional<String> id, Key prefix, Key after) {
    if (id.isEmpty()) {
      return null;
    }
    MessageDigest digest = Secrets.sha256();
    add(digest, new byte[0]); // no change has an empty key
    add(digest, prefix.bytes());
    add(digest, after.bytes());
    return new WriteRequest.Idempotency(id.get(), fingerprint(digest));
  }

  private static Receipt.Fingerprint fingerprint(List<Change> changes) {
    MessageDigest digest = Secrets.sha256();
    for (Change change : changes) {
      add(digest, change.key().bytes());
      byte[] value = change.value();
      digest.update((byte) (value == null ? 0 : 1));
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
