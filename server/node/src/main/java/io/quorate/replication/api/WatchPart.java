package io.quorate.replication.api;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.Revision;
import io.quorate.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/** A part of what a watch sends to its client. */
public sealed interface WatchPart {

  /**
   * Confirmed writes in the order of their revisions, encoded by {@link EventTexts}; or a piece of
   * a large one, whose rest comes next.
   *
   * @param text the texts' own bytes, or a copy of the piece, so that it keeps nothing else in
   *     memory; on the heap: a socket copies them as it writes them
   */
  record Events(ByteBuf text) implements WatchPart {}

  /**
   * A heartbeat: nothing is new, and the node is alive.
   *
   * @param reached all matching writes through it were sent
   * @param heldBack what holds the feed back, as text; null if nothing does
   */
  record Alive(Revision reached, @Nullable String heldBack) implements WatchPart {}

  /**
   * The last part.
   *
   * @param resume all matching writes through it were sent
   * @param code why the watch ends
   * @param reason the same for people, in one clause
   */
  record Cut(Revision resume, ErrorCode code, String reason) implements WatchPart {}
}
