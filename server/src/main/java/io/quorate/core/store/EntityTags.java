package io.quorate.core.store;

import io.quorate.core.data.Revision;
import java.util.List;

/**
 * The versions of a key that a condition names.
 *
 * @param any whether every version matches
 * @param tokens the matching versions if not every one does
 * @param weak whether there were weak tags, which never match; the error answer mentions them
 */
public record EntityTags(boolean any, List<Revision> tokens, boolean weak) {

  /** Every version. */
  public static final EntityTags ANY = new EntityTags(true, List.of());

  public EntityTags(boolean any, List<Revision> tokens) {
    this(any, tokens, false);
  }

  public boolean name(Revision token) {
    return any || tokens.contains(token);
  }
}
