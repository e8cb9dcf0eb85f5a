package io.quorate.core.kv;

import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The precondition of a request on one key (RFC 9110, section 13.1). A deleted key has no revision.
 *
 * @param match the key must have one of these revisions; null for no such condition
 * @param noneMatch the key must have none of these revisions; null for no such condition
 * @param value the key must have this value, which is not copied; null for no such condition
 */
public record Condition(
    @Nullable EntityTags match, @Nullable EntityTags noneMatch, @Nullable ByteBuffer value) {

  /** Always holds. */
  public static final Condition NONE = new Condition(null, null);

  /** A list of tags, and its share of this record. */
  private static final long TAGS_BYTES = 100;

  /** A revision in its list. */
  private static final long TAG_BYTES = 40;

  /** The objects around an expected value. */
  private static final long VALUE_BYTES = 100;

  /** A condition on the revision only. */
  public Condition(@Nullable EntityTags match, @Nullable EntityTags noneMatch) {
    this(match, noneMatch, null);
  }

  /** The condition with these parts; {@link #NONE} if all are null. */
  public static Condition of(
      @Nullable EntityTags match, @Nullable EntityTags noneMatch, byte @Nullable [] value) {
    return match == null && noneMatch == null && value == null
        ? NONE
        : new Condition(match, noneMatch, value == null ? null : ByteBuffer.wrap(value));
  }

  public boolean isNone() {
    return match == null && noneMatch == null && value == null;
  }

  /** Whether {@link #match} has weak tags, which never match. */
  public boolean matchIsWeak() {
    return match != null && match.weak();
  }

  /** Whether {@link #match} holds for the key's entry, which is null if it has none. */
  public boolean matches(@Nullable Entry entry) {
    return match == null || matchesAny(match, entry);
  }

  /** Whether {@link #noneMatch} holds for the key's entry, which is null if it has none. */
  public boolean matchesNone(@Nullable Entry entry) {
    return noneMatch == null || !matchesAny(noneMatch, entry);
  }

  public boolean holds(@Nullable Entry entry) {
    return matches(entry) && matchesNone(entry) && hasValue(entry);
  }

  /** Whether {@link #value} holds for the key's entry, which is null if it has none. */
  public boolean hasValue(@Nullable Entry entry) {
    byte[] current = entry == null ? null : entry.value();
    return value == null || (current != null && value.equals(ByteBuffer.wrap(current)));
  }

  /** The heap that a large expected value wastes, beyond {@link #heapBytes()}. */
  @SuppressWarnings("ByteBufferBackingArray") // the buffer wraps a whole array
  public long paddingBytes(Store store) {
    return value == null ? 0 : store.paddingBytes(value.array());
  }

  public long heapBytes() {
    return heapBytes(match)
        + heapBytes(noneMatch)
        + (value == null ? 0 : VALUE_BYTES + value.capacity());
  }

  private static long heapBytes(@Nullable EntityTags tags) {
    return tags == null ? 0 : TAGS_BYTES + TAG_BYTES * tags.revisions().size();
  }

  /** The refusal for an unmet condition, which reports this entry as the key's current one. */
  Refusal unmetAt(@Nullable Entry current) {
    if (current == null || current.isTombstone()) {
      return Refusal.conditionUnmet("the condition does not hold: there is no such key", null);
    }
    Revision revision = current.revision();
    return Refusal.conditionUnmet(
        "the condition does not hold: the key is at "
            + revision
            + (hasValue(current) ? "" : " and has another value"),
        revision);
  }

  private static boolean matchesAny(EntityTags tags, @Nullable Entry entry) {
    return entry != null && !entry.isTombstone() && tags.matches(entry.revision());
  }
}
