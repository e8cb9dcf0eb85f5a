package io.quorate.http.text;

import io.quorate.core.data.Membership;

/**
 * The write quorums that a leader accepts: 0, and {@link #least} to {@link #followers}.
 *
 * @param least at least 1
 */
public record QuorumRange(int followers, int least) {

  /** {@code majority} of the followers; 0 if there are none. */
  public int majority() {
    return Membership.majority(followers);
  }

  public boolean takes(long quorum) {
    return quorum == 0 || (quorum >= least && quorum <= followers);
  }

  /** Describes the range for an error message. */
  public String numbers() {
    if (least == 1) {
      return "0 to " + followers;
    }
    return least > followers ? "0" : "0, " + least + " to " + followers;
  }
}
