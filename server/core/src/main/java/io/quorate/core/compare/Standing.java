package io.quorate.core.compare;

/** What a comparison means for one node. */
public enum Standing {
  /** The node differs from a majority. It is not ready, and should not lead. */
  DIVERGED,
  /** The node may serve and lead. */
  CLEARED,
  /** The comparison proves neither, so the node's earlier standing continues. */
  UNCHANGED
}
