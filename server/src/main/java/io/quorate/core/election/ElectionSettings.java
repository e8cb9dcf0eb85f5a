package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.state.LeaderLimits;

/**
 * How a node asks to lead.
 *
 * @param cause why it asks
 * @param force whether too few grants are enough, and leases are ignored
 * @param released a leadership of this process that it has ended, so that its leases no longer
 *     matter; else {@link Leadership#NONE}
 * @param leadershipId random
 * @param durable whether the nodes have disks; without them, confirmed writes may always be lost
 * @param minWriteQuorum the least write quorum that writes may ask for
 * @param leaseNanos how long a grant counts from the moment it was requested. A node that loses its
 *     data after granting is admitted to an older epoch only after that time
 */
 public record ElectionSettings(
    Cause cause,
    boolean force,
    Leadership released,
    long leadershipId,
    boolean durable,
    int minWriteQuorum,
    long leaseNanos) {

  /** Why a node asks to lead. */
   public enum Cause {
    /** An operator or the present leader wants it to. */
    PROMOTION,
    /** It led until now, and begins anew with other nodes. */
    MEMBERSHIP_CHANGE,
    /** It led last. It keeps asking, and gives way to a node that leads now or has led since. */
    LED_LAST,
    /** No leader makes contact. It keeps asking, and gives way to a node that leads now. */
    TIMEOUT,
    /**
     * The variables name other addresses than the disk. All nodes must vote there, with their data,
     * which proves that they have moved and were not replaced.
     */
    MOVED
  }

  /** At most this many voters may be missing. */
  int mayBeMissing() {
    return cause == Cause.MOVED ? 0 : minWriteQuorum;
  }

  /** Whether it asks by itself. */
  boolean automatic() {
    return cause == Cause.LED_LAST || cause == Cause.TIMEOUT;
  }

  /** Whether it has waited long enough for nodes that do not answer. */
  boolean hasWaited(long sinceNanos, LeaderLimits limits, long nowNanos) {
    boolean hurries = cause == Cause.TIMEOUT || cause == Cause.MEMBERSHIP_CHANGE;
    return nowNanos - sinceNanos >= (hurries ? limits.heartbeatNanos() : limits.linkTimeoutNanos());
  }
}
