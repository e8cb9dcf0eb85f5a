package io.quorate.log.snapshot;

import io.quorate.core.data.Membership;
import org.jspecify.annotations.Nullable;

/**
 * A node's place in the order in which the voters begin their snapshots. Turns are ranges of
 * versions, because all nodes reach a version at about the same time, whatever their logs contain.
 *
 * @param rank the node's index among the voters
 */
public record SnapshotTurn(int rank, int voters) {

  /** For a node that takes turns with no other. */
  public static final SnapshotTurn ALONE = new SnapshotTurn(0, 1);

  /** The turn of the node that has this membership. */
  public static SnapshotTurn of(@Nullable Membership members) {
    if (members == null || !members.isVoter()) {
      return ALONE;
    }
    long voters = members.config().incoming();
    long earlier = voters & ((1L << members.self()) - 1);
    return new SnapshotTurn(Long.bitCount(earlier), Long.bitCount(voters));
  }

  /** The log size for the first snapshot. The voters' sizes are spread evenly over an interval. */
  long firstInterval(long intervalBytes) {
    return intervalBytes - intervalBytes / voters * rank;
  }

  /**
   * Whether the version is in this node's last turn before the deadline.
   *
   * <p>A turn's length is a power of two, and its first version modulo an odd number is its owner's
   * rank. So two nodes never begin a turn together, even if they have chosen different lengths.
   *
   * @param maxRound the most versions that the turns of all voters may take together
   */
  boolean isLastBefore(long deadline, long version, long maxRound) {
    int turns = voters | 1;
    if (voters == 1 || maxRound < turns) {
      return false;
    }
    long length = Long.highestOneBit(maxRound / turns);
    long first = version - version % length;
    return first % turns == rank && first + turns * length > deadline;
  }
}
