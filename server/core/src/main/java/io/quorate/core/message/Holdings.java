package io.quorate.core.message;

import io.quorate.core.data.Leadership;

/**
 * The data that a node reports in a {@link Reply}.
 *
 * @param leadership the leadership whose epoch the node has entered; {@link Leadership#NONE} if
 *     there is none yet
 * @param appliedVersion all versions through this one are applied
 * @param lastVersion the newest version seen; 0 if the node is empty
 * @param intact whether the node still has everything that it ever acknowledged
 * @param install progress of the incoming snapshot
 */
public record Holdings(
    Leadership leadership, long appliedVersion, long lastVersion, boolean intact, Install install) {

  /**
   * The progress of an incoming snapshot.
   *
   * @param attempt number of the snapshot; 0 if there is none
   * @param nextNumber number of the chunk that the node expects
   */
  public record Install(long attempt, int nextNumber) {
    public static final Install NONE = new Install(0, 0);
  }

  /** Intact data with exactly the versions through this one, and no incoming snapshot. */
  public static Holdings through(Leadership leadership, long version) {
    return new Holdings(leadership, version, version, /* intact= */ true, Install.NONE);
  }
}
