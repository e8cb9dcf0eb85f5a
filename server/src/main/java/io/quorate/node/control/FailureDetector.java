package io.quorate.node.control;

import org.jspecify.annotations.Nullable;

/**
 * When a {@link SpareController} takes a node for lost. It counts looks instead of time, because a node may
 * have been back while nobody could look.
 */
final class FailureDetector {

  private static final int MOST_DOUBLINGS = 5;

  private record Missed(long epoch, String url) {}

  private final long looks;

  private @Nullable Missed last;
  private long inARow;
  private int doublings;

  /**
   * @param looks for how many looks a node may be missed
   */
  FailureDetector(long looks) {
    this.looks = looks;
  }

  /** The leader of this epoch misses the node. Returns whether it is time to act. */
  boolean endsWith(long epoch, String url) {
    Missed missed = new Missed(epoch, url);
    inARow = missed.equals(last) ? inARow + 1 : 1;
    boolean ends = inARow > (looks << doublings);
    last = ends ? null : missed;
    return ends;
  }

  /** The leader refused. Each attempt may hold up writes, so they become rarer. */
  void refused() {
    doublings = Math.min(doublings + 1, MOST_DOUBLINGS);
  }

  /** No node is missed. */
  void reset() {
    last = null;
    doublings = 0;
  }
}
