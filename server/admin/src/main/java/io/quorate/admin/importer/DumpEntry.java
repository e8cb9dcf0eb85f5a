package io.quorate.admin.importer;

import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key of an import or an export.
 *
 * @param key valid UTF-8
 * @param expiresAtMillis by this machine's clock, or {@link #NEVER}
 * @param graceMillis 0 for none
 * @param lease the key of its lease; empty for none
 * @param deleted whether the key is to be deleted; the value is then empty
 * @param lostRevision the revision of a write in a rollback file; null for any other input
 * @param line where the entry is in the input; 0 in an export
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DumpEntry(
    byte[] key,
    byte[] value,
    long expiresAtMillis,
    long graceMillis,
    String lease,
    boolean deleted,
    @Nullable Revision lostRevision,
    int line) {
  static final long NEVER = Long.MAX_VALUE;

  /** The expiry of an entry that the user leaves out. In a {@link Mutation}, 0 would mean never. */
  static final long OMITTED = 1;

  public static DumpEntry of(KeyValue listed) {
    return new DumpEntry(
        listed.key().getBytes(StandardCharsets.UTF_8),
        listed.value(),
        listed.expiresAt().map(Instant::toEpochMilli).orElse(NEVER),
        listed.grace().map(Duration::toMillis).orElse(0L),
        listed.lease().orElse(""),
        /* deleted= */ false,
        /* lostRevision= */ null,
        /* line= */ 0);
  }

  public static DumpEntry of(Mutation write) {
    Attributes lifetime = write.attributes();
    return new DumpEntry(
        write.key().bytes(),
        Objects.requireNonNullElse(write.value(), new byte[0]),
        lifetime.expiresAtMillis() == 0 ? NEVER : lifetime.expiresAtMillis(),
        lifetime.graceMillis(),
        Objects.toString(lifetime.lease(), ""),
        write.isDelete(),
        /* lostRevision= */ null,
        /* line= */ 0);
  }

  /** The entry as a write without a revision. */
  public Mutation toMutation() {
    Attributes lifetime = Attributes.NONE;
    if (isLeased()) {
      lifetime = Attributes.leased(0, Key.of(lease));
    } else if (expiresAtMillis != NEVER) {
      lifetime = Attributes.expiring(0, expiresAtMillis, graceMillis);
    }
    return new Mutation(new Key(key), deleted ? null : value, 0, 0, lifetime);
  }

  /** Whether the cluster has this value with this kind of lifetime, or lacks a deleted key. */
  boolean matches(@Nullable KeyValue stored) {
    if (stored == null || deleted) {
      return stored == null && deleted;
    }
    return hasSameValue(of(stored));
  }

  /** Ignores the expiry time, which moves with each renewal and each copy. */
  public boolean hasSameValue(DumpEntry other) {
    return Arrays.equals(value, other.value) && hasSameLifetime(other);
  }

  public boolean hasSameLifetime(DumpEntry other) {
    return (expiresAtMillis == NEVER) == (other.expiresAtMillis == NEVER)
        && graceMillis == other.graceMillis
        && lease.equals(other.lease);
  }

  /** Whether the entry gives its key a value, if only one that has expired since. */
  public boolean isPut() {
    return !deleted && expiresAtMillis != OMITTED;
  }

  String keyText() {
    return new String(key, StandardCharsets.UTF_8);
  }

  boolean isLeased() {
    return !lease.isEmpty();
  }

  boolean hasEmptyValue() {
    return value.length == 0 && !deleted;
  }

  boolean hasGrace() {
    return graceMillis != 0;
  }

  /**
   * The time to live that the key gets; 0 or less if it has expired. Nobody could renew it since
   * the export, so it gets at least its grace period, as after an outage.
   */
  long millisLeft(long nowMillis) {
    return Math.max(expiresAtMillis - nowMillis, graceMillis);
  }

  String describe() {
    return "line " + line + ", key '" + keyText() + "'";
  }
}
