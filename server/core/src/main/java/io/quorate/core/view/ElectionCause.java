package io.quorate.core.view;

/** Why a node starts an election. */
public enum ElectionCause {
  /** An operator promoted the node, or the leader is transferring its leadership. */
  PROMOTION_OR_TRANSFER,
  /** The leader gave up its epoch to begin the next one with another membership. */
  MEMBERSHIP_CHANGE,
  /** The node led last. It retries, but yields to a node that leads now or has led since. */
  REELECTION,
  /** The election timeout elapsed. The node retries, but yields to a node that leads now. */
  TIMEOUT,
  /**
   * The leader reaches too few followers to serve. The node runs only if it reaches enough, the
   * leader included.
   */
  TAKEOVER,
  /**
   * The configured addresses differ from the stored ones. Every node must vote from its new address
   * with its data intact, which proves that the nodes moved and were not replaced.
   */
  ADDRESS_CHANGE;

  /**
   * Whether clients are waiting, so that the node does not wait long for slow peers or before a
   * retry.
   */
  public boolean isUrgent() {
    return isSuspicion() || this == MEMBERSHIP_CHANGE;
  }

  /** Whether the node suspects its leader, as other followers may at the same time. */
  public boolean isSuspicion() {
    return this == TIMEOUT || this == TAKEOVER;
  }
}
