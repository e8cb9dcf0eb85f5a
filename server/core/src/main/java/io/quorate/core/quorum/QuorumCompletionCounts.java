package io.quorate.core.quorum;

/**
 * For each write quorum, how often each follower's acknowledgement completed it.
 *
 * <p>A write is counted once, when it is confirmed, even after its deadline. It is attributed to
 * the follower whose reply completed its quorum; the leader handles replies in order of arrival,
 * and one reply may complete many writes. How the follower got the write does not matter: applied,
 * skipped for a newer entry, in a snapshot, or in an earlier append whose reply was lost. An
 * acknowledgement that was withdrawn before the quorum was complete is ignored. Writes with a
 * quorum of 0 are not counted, because no acknowledgement confirms them.
 */
public final class QuorumCompletionCounts {

  private final int followers;

  /** The count for quorum w and follower f is at {@code (w - 1) * followers + f}. */
  private final long[] counts;

  public QuorumCompletionCounts(int followers) {
    this.followers = followers;
    this.counts = new long[followers * followers];
  }

  /** Counts a confirmed write whose quorum this follower completed. */
  public void count(int required, int follower) {
    counts[(required - 1) * followers + follower]++;
  }

  /** How many writes with this quorum, 1 and up, this follower completed. */
  public long of(int required, int follower) {
    return counts[(required - 1) * followers + follower];
  }
}
