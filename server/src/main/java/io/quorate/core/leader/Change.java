package io.quorate.core.leader;

import io.quorate.core.data.Key;
import org.jspecify.annotations.Nullable;

/**
 * A requested put or delete of one key.
 *
 * @param value the value, which is not copied; null for a delete
 * @param condition what must hold for the newest entry of the key
 * @param ttlMillis the value's time to live; 0 if it never expires
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record Change(Key key, byte @Nullable [] value, Condition condition, long ttlMillis) {

  /** Bytes of the key and the value. */
  long sizeBytes() {
    return key.bytes().length + (value == null ? 0L : value.length);
  }
}
