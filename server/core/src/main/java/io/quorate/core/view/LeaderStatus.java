package io.quorate.core.view;

import io.quorate.core.data.Mutation;
import org.jspecify.annotations.Nullable;

/**
 * An immutable view of a leader's writes, for status and metrics.
 *
 * @param minAcknowledged all followers, even unreachable ones, have acknowledged all versions
 *     through this one
 * @param heldBackBy the pending write that holds back the confirmed version; null if none does
 */
public record LeaderStatus(long minAcknowledged, @Nullable Pending heldBackBy, LeaderLoad load) {

  /** A write that waits for its quorum, named by its last mutation. */
  public record Pending(Mutation last, int required, int acknowledgements) {
    public long version() {
      return last.version();
    }
  }
}
