package io.quorate.core.state;

/**
 * The features that all members of a cluster are known to have, each including the earlier ones.
 */
public enum MemberSupport {
  /** A member lacks all of the features below, or has not responded yet. */
  NONE,
  /** Sequenced writes, transactions, leases and waiting writes, since release 1.1. */
  SEQUENCES,
  /** Grace periods and lists of writes, since release 1.2. */
  GRACE,
  /** Receipts with a digest of each item of a list, since release 1.3. */
  ITEM_DIGESTS;

  public boolean includes(MemberSupport other) {
    return compareTo(other) >= 0;
  }
}
