package io.quorate.core.message;

/**
 * How long a node's disk has recently taken to persist records, from the fastest to the slowest.
 */
public enum DiskSpeed {
  /** Also for a node without a disk. */
  NORMAL,
  /** More than half of the time from which a disk is {@link #SLOW}. */
  REDUCED,
  SLOW,
  /** So slow that a request which waits for the disk times out. */
  STALLING;

  public boolean isSlow() {
    return compareTo(SLOW) >= 0;
  }

  /**
   * Whether this disk is at least twice as fast as the other, and not slow. Similar disks on either
   * side of a single threshold would pass the leadership around.
   */
  public boolean isClearlyFasterThan(DiskSpeed other) {
    return (this == NORMAL && other.isSlow()) || (this == REDUCED && other == STALLING);
  }
}
