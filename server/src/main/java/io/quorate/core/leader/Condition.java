package io.quorate.core.leader;

import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import org.jspecify.annotations.Nullable;

/**
 * What must hold for a key so that a request is carried out (RFC 9110, section 13.1). A deleted key
 * has no version.
 *
 * @param match the key must have one of these versions; null for no such condition
 * @param noneMatch the key must have none of these versions; null for no such condition
 */
public record Condition(@Nullable EntityTags match, @Nullable EntityTags noneMatch) {

  /** Always holds. */
  public static final Condition NONE = new Condition(null, null);

  boolean isNone() {
    return match == null && noneMatch == null;
  }

  /** Whether {@link #match} has weak tags, which never match. */
  public boolean matchIsWeak() {
    return match != null && match.weak();
  }

  /** Whether {@link #match} holds for the key's entry, which is null if it has none. */
  public boolean matches(@Nullable Entry entry) {
    return match == null || isNamedBy(match, entry);
  }

  /** Whether {@link #noneMatch} holds for the key's entry, which is null if it has none. */
  public boolean matchesNone(@Nullable Entry entry) {
    return noneMatch == null || !isNamedBy(noneMatch, entry);
  }

  boolean holds(@Nullable Entry entry) {
    return matches(entry) && matchesNone(entry);
  }

  private static boolean isNamedBy(EntityTags tags, @Nullable Entry entry) {
    return entry != null && !entry.isTombstone() && tags.name(entry.revision());
  }
}
