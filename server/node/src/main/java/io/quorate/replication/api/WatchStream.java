package io.quorate.replication.api;

import io.quorate.error.ErrorCode;
import java.util.concurrent.CompletionStage;

/**
 * An open watch. A watch keeps only its position: the next part is read from the node's history on
 * demand. There is one reader, whose calls of {@link #next} do not overlap. Calls may come from any
 * thread.
 */
public interface WatchStream {

  /**
   * The next part, as soon as there is one. Do not call this after {@link WatchPart.Cut} or a
   * failure. The stage fails with {@link StreamAbortedException} in the middle of an event whose
   * rest the node no longer holds.
   */
  CompletionStage<WatchPart> next();

  /** Ends the watch with a {@link WatchPart.Cut}, after any event in progress. */
  void end(ErrorCode code, String reason);

  /** Closes the watch, because nobody reads any more. An outstanding part may never come. */
  void close();
}
