package io.quorate.core.sim.checks;

import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;

/**
 * Checks a leader's counters of which follower completed each quorum. Without disks, the counters
 * must match the follower whose reply was being delivered when a write was confirmed. Once all
 * followers have caught up, their sums must equal the number of writes for each quorum.
 */
public final class CompletionCheck {

  static final int NOBODY = -1;

  private final int followers;

  /** Per quorum and follower: how many confirmations the follower's replies caused. */
  private final long[][] confirmations;

  CompletionCheck(int followers) {
    this.followers = followers;
    this.confirmations = new long[followers + 1][followers];
  }

  /**
   * Records that a write was confirmed to its client.
   *
   * @param replying the follower whose reply is being delivered
   */
  void onConfirmed(ClientWrite write, int replying) {
    if (write.required > 0) {
      if (replying == NOBODY) {
        throw new InvariantViolation(Invariant.COMPLETIONS, write + " confirmed without a reply");
      }
      confirmations[write.required][replying]++;
    }
  }

  /**
   * Runs after each step of the leader, which must have counted every reply that caused a
   * confirmation.
   */
  void check(Leader leader) {
    for (int required = 1; required <= followers; required++) {
      for (int follower = 0; follower < followers; follower++) {
        if (leader.writes().completions(required, follower) < confirmations[required][follower]) {
          throw new InvariantViolation(
              Invariant.COMPLETIONS, describeMismatch(leader, required, follower));
        }
      }
    }
  }

  /** When every write is confirmed, one follower has completed each write that needed a quorum. */
  public void checkSums(Leader leader, Ledger ledger) {
    for (int required = 1; required <= followers; required++) {
      long sum = 0;
      for (int follower = 0; follower < followers; follower++) {
        sum += leader.writes().completions(required, follower);
      }
      if (sum != ledger.appendedWith(required)) {
        throw new InvariantViolation(
            Invariant.COMPLETIONS,
            ledger.appendedWith(required)
                + " writes with w="
                + required
                + ", "
                + sum
                + " completed");
      }
    }
  }

  private String describeMismatch(Leader leader, int required, int follower) {
    return "f"
        + follower
        + " completed "
        + leader.writes().completions(required, follower)
        + " writes with w="
        + required
        + ", but its replies confirmed "
        + confirmations[required][follower]
        + " to clients";
  }
}
