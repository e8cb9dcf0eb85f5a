package io.quorate.cli.undo;

import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.Revision;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One write of a revert.
 *
 * @param target the earlier value; null if the key was absent
 * @param current the key's revision when it was compared; null if it was absent
 * @param replaced the key's entry then, if an undo file needs it; otherwise null
 */
record Change(
    Key key, @Nullable Mutation target, @Nullable Revision current, @Nullable KeyValue replaced) {

  private static final int ITEM_OVERHEAD_BYTES = 40;

  Outcome outcome() {
    if (target == null) {
      return Outcome.DELETE;
    }
    return current == null ? Outcome.CREATE : Outcome.OVERWRITE;
  }

  boolean hasExpired(long nowMillis) {
    return expiresAtMillis() != 0 && expiresAtMillis() <= nowMillis;
  }

  private long expiresAtMillis() {
    return target == null ? 0 : target.attributes().expiresAtMillis();
  }

  /** The write, on condition that the key has not changed since it was compared. */
  Operation toOperation(long nowMillis) {
    byte[] value = target == null ? null : target.value();
    Operation write =
        value == null ? Operation.delete(key.toString()) : Operation.put(key.toString(), value);
    if (expiresAtMillis() != 0) {
      write = write.ttl(Duration.ofMillis(expiresAtMillis() - nowMillis));
    }
    return current == null ? write.ifAbsent() : write.ifMatch(current);
  }

  /** An estimate of the write's size in a request, which is too low rather than too high. */
  int itemBytes() {
    byte[] value = target == null ? null : target.value();
    return ITEM_OVERHEAD_BYTES + key.bytes().length + (value == null ? 0 : value.length);
  }
}
