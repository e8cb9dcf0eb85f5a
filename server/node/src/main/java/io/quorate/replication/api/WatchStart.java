package io.quorate.replication.api;

import io.quorate.core.data.Revision;
import org.jspecify.annotations.Nullable;

/** The outcome of a request to watch. */
public sealed interface WatchStart {

  /**
   * The watch is open.
   *
   * @param after writes newer than this are sent
   * @param boundary the revision before the batch that {@code after} divides, or else {@code
   *     after}; null if the node does not have that write yet
   */
  record Started(WatchStream stream, Revision after, @Nullable Revision boundary)
      implements WatchStart {}

  /**
   * The node no longer holds all the writes that the watch would need.
   *
   * @param oldest the oldest write that is held, or the next one if none is
   */
  record Gone(Revision oldest) implements WatchStart {}

  /** The watch is for new writes only, and the node does not know which writes are new. */
  record NoLeader() implements WatchStart {}
}
