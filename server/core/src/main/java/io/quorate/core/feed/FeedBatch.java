package io.quorate.core.feed;

import io.quorate.core.data.Revision;
import java.util.List;

/**
 * The result of one read of the {@link Feed}.
 *
 * @param kind whether there may be more
 * @param events confirmed writes in order, for {@link Feed#read}; empty unless {@link Kind#MORE}
 * @param reached the watch has seen all matching writes through this revision; for {@link
 *     Kind#LOST}, the requested revision
 */
public record FeedBatch(Kind kind, List<Revision> events, Revision reached) {

  /** Whether there may be more. */
  public enum Kind {
    /** With or without events. Later writes were not examined yet. */
    MORE,
    /** No events. All confirmed writes were examined. */
    CAUGHT_UP,
    /** No events. This node no longer holds all writes after the requested revision. */
    LOST
  }
}
