package io.quorate.core.flow;

/**
 * The kinds of writes that wait separately for capacity, so that a flood of one kind does not keep
 * out the others; see docs/internals/flow-control.md.
 */
enum WriteLane {
  /** Renewals and releases, which come first: a late renewal loses a lock. */
  LOCKS,

  /** Small writes with the default quorum. */
  SMALL_DEFAULT,

  /** The other writes with the default quorum. */
  LARGE_DEFAULT,

  /** Writes that wait for more followers or zones than a default write. */
  LARGER_QUORUM,

  /** Writes that can be confirmed before a default write. They come last. */
  SMALLER_QUORUM;

  /** Whether the writes have another quorum than the default. */
  boolean hasOtherQuorum() {
    return this == LARGER_QUORUM || this == SMALLER_QUORUM;
  }

  boolean hasDefaultQuorum() {
    return this == SMALL_DEFAULT || this == LARGE_DEFAULT;
  }

  /** Whether the lane takes turns with the others that wait for at least the default quorum. */
  boolean takesTurns() {
    return this != LOCKS && this != SMALLER_QUORUM;
  }
}
