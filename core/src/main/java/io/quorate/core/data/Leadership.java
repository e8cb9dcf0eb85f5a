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
