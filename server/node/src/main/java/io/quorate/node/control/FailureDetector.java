package io.quorate.node.control;

import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link SpareController} treats a node as failed. Counts consecutive polls instead
 * of elapsed time, because the node may have been up while no poll succeeded.
 */
final class FailureDetector {

  private static final int MAX_DOUBLINGS = 5;

  /** A large store takes minutes to load. A node whose disk hangs must still be replaced. */
  private static final int STARTING_POLLS_PER_MISS = 60;

  private record Suspect(long epoch, String url) {}

  private final long toleratedPolls;

  private @Nullable Suspect last;
  private long consecutivePolls;
  private int doublings;
  private long startingPolls;

  /**
   * @param toleratedPolls for how many consecutive polls a node may be unreachable
   */
  FailureDetector(long toleratedPolls) {
    this.toleratedPolls = toleratedPolls;
  }

  /** Records that the leader of this epoch cannot reach the node. Returns whether to act now. */
  boolean recordMiss(long epoch, String url) {
    Suspect suspect = new Suspect(epoch, url);
    consecutivePolls = suspect.equals(last) ? consecutivePolls + 1 : 1;
    boolean failed = consecutivePolls > (toleratedPolls << doublings);
    last = failed ? null : suspect;
    return failed;
  }

  /** As {@link #recordMiss} for a node that loads its data, which gets much more time. */
  boolean recordStarting(long epoch, String url) {
    return ++startingPolls % STARTING_POLLS_PER_MISS == 0 && recordMiss(epoch, url);
  }

  /** Backs off after the leader refused a change, because each attempt may stall writes. */
  void backOff() {
    doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
  }

  /** Resets the count and the backoff once no node is unreachable. */
  void reset() {
    last = null;
    doublings = 0;
    startingPolls = 0;
  }
}
