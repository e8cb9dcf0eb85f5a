package io.quorate.core.data;

/**
 * One leader's tenure: its epoch (Raft's term), and a random id that distinguishes it from others
 * with the same epoch.
 *
 * @param epoch 1 and up; 0 with id 0 is {@link #NONE}
 */
public record Leadership(long epoch, long id) {

  /** The leadership of a node that has not followed any leader yet. */
  public static final Leadership NONE = new Leadership(0, 0);

  /** The top three bytes of the id after a forced promotion: "FRC". */
  private static final long FORCED_TAG = 0x465243L << 40;

  /** The top three bytes of the id after an election that has found a node to differ: "DIV". */
  private static final long DIVERGENCE_TAG = 0x444956L << 40;

  private static final long TAG_MASK = -1L << 40;

  /**
   * A copy for a forced promotion. The mark is in the id, which every release passes on among the
   * ancestors of later epochs.
   */
  public Leadership asForced() {
    return new Leadership(epoch, FORCED_TAG | (id & ~TAG_MASK));
  }

  /** Whether the id has the mark of {@link #asForced}, which releases before 1.5 do not set. */
  boolean isForced() {
    return (id & TAG_MASK) == FORCED_TAG;
  }

  /**
   * A copy for an election in which a node has reported that its data differs from the majority's.
   * Readers may have wrong values from that node, above all if it was the leader.
   */
  public Leadership asAfterDivergence() {
    return new Leadership(epoch, DIVERGENCE_TAG | (id & ~TAG_MASK));
  }

  boolean isAfterDivergence() {
    return (id & TAG_MASK) == DIVERGENCE_TAG;
  }

  /**
   * Whether this marks a node that has lost the epoch's state. The id is then 0, which no leader
   * has.
   */
  public boolean isAbandoned() {
    return epoch > 0 && id == 0;
  }

  @Override
  public String toString() {
    return epoch + "/" + Long.toHexString(id);
  }
}
