package io.quorate.http.keys;

import io.netty.util.AsciiString;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.store.EntityTags;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Faults;
import io.quorate.http.text.PercentCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code Idempotency-Key}. A digest tells whether a request that repeats the key asks for the
 * same: the same changes of the same keys, under the same conditions. The timeout and the quorum
 * are not part of the digest.
 */
final class IdempotencyKey {

  private static final AsciiString FIELD = AsciiString.cached("idempotency-key");

  private IdempotencyKey() {}

  /** The key; empty where there is none. */
  static Optional<String> of(Exchange exchange, Faults faults) {
    List<String> fields =
        exchange.headers().isEmpty() ? List.of() : exchange.headers().getAll(FIELD);
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    String id = fields.get(0).strip();
    boolean isVisible = id.chars().allMatch(character -> character > ' ' && character < 0x7f);
    return fields.size() > 1 || id.isEmpty() || id.length() > Receipt.MAX_ID_LENGTH || !isVisible
        ? faults.badRequest(
            "Idempotency-Key: "
                + PercentCode.shown(String.join(",", fields))
                + ": it takes 1 to "
                + Receipt.MAX_ID_LENGTH
                + " visible ASCII characters, once",
            Optional.empty())
        : Optional.of(id);
  }

  /** The key and digest of a request with these changes; null if it has no key. */
  static WriteRequest.@Nullable Once mark(Optional<String> id, List<Change> changes) {
    return id.isEmpty() ? null : new WriteRequest.Once(id.get(), payload(changes));
  }

  private static Receipt.Payload payload(List<Change> changes) {
    MessageDigest digest = sha256();
    for (Change change : changes) {
      add(digest, change.key().bytes());
      byte[] value = change.value();
      digest.update((byte) (value == null ? 0 : 1));
      add(digest, value == null ? new byte[0] : value);
      digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, change.ttlMillis()));
      add(digest, text(change.condition()).getBytes(StandardCharsets.UTF_8));
    }
    ByteBuffer bytes = ByteBuffer.wrap(digest.digest());
    return new Receipt.Payload(bytes.getLong(), bytes.getLong());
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
        : String.join(",", tags.tokens().stream().map(Revision::toString).toList());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }
}
