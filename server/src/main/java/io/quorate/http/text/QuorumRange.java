package io.quorate.http.text;

import io.quorate.core.data.Membership;

/**
 * Which quorums a leader takes: 0, and {@code least} to {@code followers}.
 *
 * @param least 1 or more
 */
public record QuorumRange(int followers, int least) {

  /** {@code majority} of the followers; 0 where there are none. */
  public int majority() {
    return Membership.majority(followers);
  }

  public boolean takes(long quorum) {
    return quorum == 0 || (quorum >= least && quorum <= followers);
  }

  /** The range in words, for a client that asked for another quorum. */
  public String numbers() {
    if (least == 1) {
      return "0 to " + followers;
    }
    return least > followers ? "0" : "0, " + least + " to " + followers;
  }
}
