package io.quorate.core.state;

/**
 * The features that all members of a cluster are known to have, each including the earlier ones.
 */
public enum MemberSupport {
  /** A member is of release 1.0 or earlier, or has not responded yet. */
  NONE,
  /** Sequenced writes, and the other features of release 1.1. */
  SEQUENCES,
  /** Grace periods and lists of writes, which came with release 1.2. */
  GRACE;

  public boolean includes(MemberSupport other) {
    return compareTo(other) >= 0;
  }
}
