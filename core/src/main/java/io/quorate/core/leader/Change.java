package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import org.jspecify.annotations.Nullable;

/**
 * A requested put, delete or renewal of one key.
 *
 * @param value the value, which is not copied; null for a delete or a renewal
 * @param condition what must hold for the newest entry of the key
 * @param ttlMillis the value's time to live; 0 if it never expires, or {@link #KEEP_TTL}
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record Change(Key key, byte @Nullable [] value, Condition condition, long ttlMillis) {
  /** The new value expires when the current one would have. */
  public static final long KEEP_TTL = -1;

  /**
   * Whether the current value gets a new time to live. The condition must imply that there is one.
   */
  boolean isRenewal() {
    return value == null && ttlMillis > 0;
  }

  /** Whether the value or the time to live has to be taken from the key's entry. */
  boolean isRelative() {
    return isRenewal() || ttlMillis == KEEP_TTL;
  }

  /** The plain put that this change amounts to. An expired value has no time to live to keep. */
  Change resolve(@Nullable Entry newest, long timeMillis) {
    if (isRenewal()) {
      return newest == null ? this : new Change(key, newest.value(), condition, ttlMillis);
    }
    if (ttlMillis != KEEP_TTL) {
      return this;
    }
    long expiresAtMillis = newest == null ? 0 : newest.expiresAtMillis();
    long leftMillis = expiresAtMillis == 0 ? 0 : Math.max(0, expiresAtMillis - timeMillis);
    return new Change(key, value, condition, leftMillis);
  }

  /** Bytes of the key and the value. */
  long sizeBytes() {
    return key.bytes().length + (value == null ? 0L : value.length);
  }
}
