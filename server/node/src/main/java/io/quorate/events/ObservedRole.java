package io.quorate.events;

import java.util.Locale;

/** A node's role as a timeline shows it. */
public enum ObservedRole {
  LEADER,
  /**
   * The node leads, but lacks its read lease, or cannot confirm a write with the default quorum.
   */
  STALLED,
  /** The node is in contact with a leader. */
  FOLLOWER,
  CANDIDATE,
  /** The node waits for a leader. */
  LEADERLESS,
  /** The process, or the core's loop, did not run. */
  PAUSED,
  REMOVED;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean leads() {
    return this == LEADER || this == STALLED;
  }
}
