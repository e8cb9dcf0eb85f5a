package io.quorate.core.flow;

/**
 * A class of writes that waits separately for capacity, so that a flood of one class does not keep
 * out the others. Each quorum other than the default has a class of its own.
 *
 * @param followers that quorum; 0 in the other classes
 * @param zones its zones; 0 in the other classes
 */
record WriteClass(Kind kind, int followers, int zones) {

  enum Kind {
    /** Renewals and releases, which come first: a late renewal loses a lock. */
    LOCKS,

    /** Small writes with the default quorum. */
    SMALL_DEFAULT,

    /** The other writes with the default quorum. */
    LARGE_DEFAULT,

    /** Writes that wait for more followers or zones than a default write. */
    LARGER_QUORUM,

    /** Writes that can be confirmed before a default write. They come last. */
    SMALLER_QUORUM
  }

  static final WriteClass LOCKS = new WriteClass(Kind.LOCKS, 0, 0);
  static final WriteClass SMALL_DEFAULT = new WriteClass(Kind.SMALL_DEFAULT, 0, 0);
  static final WriteClass LARGE_DEFAULT = new WriteClass(Kind.LARGE_DEFAULT, 0, 0);

  boolean isForLocks() {
    return kind == Kind.LOCKS;
  }

  boolean hasSmallerQuorum() {
    return kind == Kind.SMALLER_QUORUM;
  }

  /** Whether the writes have another quorum than the default. */
  boolean hasOtherQuorum() {
    return kind == Kind.LARGER_QUORUM || kind == Kind.SMALLER_QUORUM;
  }

  boolean hasDefaultQuorum() {
    return kind == Kind.SMALL_DEFAULT || kind == Kind.LARGE_DEFAULT;
  }

  /** Whether the class takes turns with the others that wait for at least the default quorum. */
  boolean takesTurns() {
    return !isForLocks() && !hasSmallerQuorum();
  }
}
