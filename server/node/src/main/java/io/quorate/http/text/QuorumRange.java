package io.quorate.http.text;

import io.quorate.core.data.Membership;

/**
 * The write quorums that a leader accepts: 0, and {@link #minQuorum} to {@link #followers}.
 *
 * @param minQuorum at least 1
 */
public record QuorumRange(int followers, int minQuorum) {

  /** The range under a fixed minimum, or under an automatic one, which is given as 0. */
  public static QuorumRange of(int followers, int fixedMinimum) {
    return new QuorumRange(followers, Math.max(1, fixedMinimum));
  }

  /** {@code majority} of the followers; 0 if there are none. */
  public int majority() {
    return Membership.majority(followers);
  }

  /**
   * The quorum of {@code w=auto}: with the leader, a majority of the nodes, and at least the
   * minimum. 0 if there are no followers.
   */
  public int automatic() {
    int nodes = followers + 1;
    return Math.min(followers, Math.max(nodes / 2, minQuorum));
  }

  public boolean contains(long quorum) {
    return quorum == 0 || (quorum >= minQuorum && quorum <= followers);
  }

  /** Describes the range for an error message. */
  public String describe() {
    if (minQuorum == 1) {
      return "0 to " + followers;
    }
    return minQuorum > followers ? "0" : "0, " + minQuorum + " to " + followers;
  }
}
