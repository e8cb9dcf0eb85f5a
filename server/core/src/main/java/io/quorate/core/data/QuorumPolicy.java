package io.quorate.core.data;

import java.util.Arrays;
import java.util.Optional;

/**
 * A cluster's minimum write quorum, and whether its quorums follow the number of nodes. Each leader
 * issues the policy again in its own epoch. Policies are ordered by epoch and sequence, and a
 * candidate uses the newest among its voters.
 *
 * @param epoch of the leader that issued this policy; 0 for {@link #NONE}
 * @param sequence increases with each policy of that leader
 * @param minimum elections may assume that each confirmed write is on its leader and this many
 *     followers
 * @param automaticDefault whether the default write quorum follows the number of nodes
 */
public record QuorumPolicy(
    long epoch, long sequence, int minimum, Mode mode, boolean automaticDefault) {
  /** The cluster has no policy, so its minimum is {@code MIN_WRITE_QUORUM}. */
  public static final QuorumPolicy NONE = new QuorumPolicy(0, 0, 0, Mode.FIXED, false);

  /** Who chooses the minimum. */
  public enum Mode {
    /** An operator. Writes with a smaller quorum are refused. */
    FIXED(0),
    /** The leader, from the number of nodes. */
    AUTOMATIC(1),
    /** The leader, which keeps the minimum low because recent writes requested a smaller quorum. */
    LOWERED(2);

    private final int code;

    Mode(int code) {
      this.code = code;
    }

    /** The number that stands for this mode on disk and in messages. */
    public int code() {
      return code;
    }

    /** The mode with this code, if there is one. */
    public static Optional<Mode> of(int code) {
      return Arrays.stream(values()).filter(mode -> mode.code == code).findAny();
    }
  }

  public boolean isSet() {
    return epoch > 0;
  }

  public boolean isNewerThan(QuorumPolicy other) {
    return Revision.newer(epoch, sequence, other.epoch, other.sequence);
  }

  /** The other policy if it is newer; else this one. */
  public QuorumPolicy orNewer(QuorumPolicy other) {
    return other.isNewerThan(this) ? other : this;
  }

  /** The minimum write quorum of a cluster that was created with this {@code MIN_WRITE_QUORUM}. */
  public int minimumOr(int configured) {
    return isSet() ? minimum : configured;
  }

  /** The policy that the leader of this epoch issues after this one. */
  public QuorumPolicy next(long leaderEpoch, int newMinimum, Mode newMode) {
    return new QuorumPolicy(leaderEpoch, sequence + 1, newMinimum, newMode, automaticDefault);
  }

  public QuorumPolicy withAutomaticDefault(boolean automatic) {
    return new QuorumPolicy(epoch, sequence, minimum, mode, automatic);
  }

  /** The automatic default write quorum: with the leader, a majority of the nodes. */
  int defaultQuorum(int nodes) {
    return Math.max(nodes / 2, mode == Mode.FIXED ? minimum : 0);
  }
}
