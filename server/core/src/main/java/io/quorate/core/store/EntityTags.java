package io.quorate.core.store;

import io.quorate.core.data.Revision;
import java.util.List;

/**
 * The revisions that an {@code If-Match} or {@code If-None-Match} condition names.
 *
 * @param any whether every revision matches
 * @param revisions the matching revisions, unless every one does
 * @param weak whether there were weak tags, which never match; the error response mentions them
 */
public record EntityTags(boolean any, List<Revision> revisions, boolean weak) {

  /** Matches every revision. */
  public static final EntityTags ANY = new EntityTags(true, List.of());

  public EntityTags(boolean any, List<Revision> tokens) {
    this(any, tokens, false);
  }

  public boolean matches(Revision revision) {
    return any || revisions.contains(revision);
  }
}
