package io.quorate.admin.undo;

import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.Revision;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One write of a revert.
 *
 * @param target the earlier value; null if the key was absent
 * @param current the key's revision when it was compared; null if it was absent
 */
record Change(Key key, @Nullable Mutation target, @Nullable Revision current) {

  private static final int ITEM_OVERHEAD_BYTES = 40;

  /** Expiry times are read by different clocks, and move a little when a value is written back. */
  private static final long EXPIRY_TOLERANCE_MILLIS = 5_000;

  static Change of(Key key, @Nullable Mutation target, @Nullable KeyValue current) {
    // The target's key is in memory already.
    return new Change(
        target == null ? key : target.key(), target, current == null ? null : current.revision());
  }

  /** Whether both have the same bytes and the same kind of lifetime, or both are absent. */
  static boolean isSameValue(@Nullable Mutation target, @Nullable KeyValue current) {
    if (target == null || current == null) {
      return target == null && current == null;
    }
    Attributes then = target.attributes();
    return Arrays.equals(target.value(), current.value())
        && (then.expiresAtMillis() != 0) == current.expiresAt().isPresent()
        && (then.lease() != null) == current.lease().isPresent();
  }

  /** By how much the present value outlives the target; 0 if they expire at about the same time. */
  static long extensionMillis(@Nullable Mutation target, @Nullable KeyValue current) {
    if (target == null || current == null || current.expiresAt().isEmpty()) {
      return 0;
    }
    long millis = current.expiresAt().get().toEpochMilli() - target.attributes().expiresAtMillis();
    boolean sameWrite =
        current.revision().epoch() == target.epoch()
            && current.revision().version() == target.version();
    return sameWrite || Math.abs(millis) <= EXPIRY_TOLERANCE_MILLIS ? 0 : millis;
  }

  Outcome outcome() {
    if (target == null) {
      return Outcome.DELETE;
    }
    return current == null ? Outcome.CREATE : Outcome.OVERWRITE;
  }

  boolean hasExpired(long nowMillis) {
    return expiresAtMillis() != 0 && expiresAtMillis() <= nowMillis;
  }

  /** Null for a delete. */
  byte @Nullable [] value() {
    return target == null ? null : target.value();
  }

  /** 0 for never. */
  long expiresAtMillis() {
    return target == null ? 0 : target.attributes().expiresAtMillis();
  }

  /** The write, on condition that the key has not changed since it was compared. */
  Operation toOperation(long nowMillis) {
    byte[] value = value();
    Operation write =
        value == null ? Operation.delete(key.toString()) : Operation.put(key.toString(), value);
    if (expiresAtMillis() != 0) {
      write = write.ttl(Duration.ofMillis(expiresAtMillis() - nowMillis));
    }
    return current == null ? write.ifAbsent() : write.ifMatch(current);
  }

  /** An estimate of the write's size in a request, which is too low rather than too high. */
  int itemBytes() {
    byte[] value = value();
    return ITEM_OVERHEAD_BYTES + key.bytes().length + (value == null ? 0 : value.length);
  }
}
