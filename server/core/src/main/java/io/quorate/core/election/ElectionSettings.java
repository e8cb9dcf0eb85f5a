package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;

/**
 * The parameters of one election.
 *
 * @param cause why the election was started
 * @param force whether to win without an election quorum, and to ignore read leases
 * @param resigned a leadership that this process gave up, which voids its read leases; else {@link
 *     Leadership#NONE}
 * @param leadershipId random
 * @param durable whether the nodes have disks; without them, confirmed writes may always be lost
 * @param initialMinimum the minimum write quorum with which the cluster was created
 * @param readLeaseNanos how long a vote stays valid after it was requested. A node that loses its
 *     data after voting is admitted to an older epoch only after that time
 */
public record ElectionSettings(
    Cause cause,
    boolean force,
    Leadership resigned,
    long leadershipId,
    boolean durable,
    int initialMinimum,
    long readLeaseNanos,
    AvailabilitySettings availability) {

  /** Why a node starts an election. */
  public enum Cause {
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
     * The configured addresses differ from the stored ones. Every node must vote from its new
     * address with its data intact, which proves that the nodes moved and were not replaced.
     */
    ADDRESS_CHANGE;

    /**
     * Whether clients are waiting, so that the node does not wait long for slow peers or before a
     * retry.
     */
    boolean isUrgent() {
      return isSuspicion() || this == MEMBERSHIP_CHANGE;
    }

    /** Whether the node suspects its leader, as other followers may at the same time. */
    public boolean isSuspicion() {
      return this == TIMEOUT || this == TAKEOVER;
    }
  }

  /** At most this many voters may be missing: every confirmed write is on more nodes. */
  int maxMissingVoters(QuorumPolicy policy) {
    return cause == Cause.ADDRESS_CHANGE ? 0 : policy.minimumOr(initialMinimum);
  }

  /** The first policy of a new cluster; none if both quorums are configured. */
  QuorumPolicy firstPolicy(long epoch) {
    QuorumPolicy.Mode mode =
        availability.automaticMinimum() ? QuorumPolicy.Mode.AUTOMATIC : QuorumPolicy.Mode.FIXED;
    return durable && (availability.automaticMinimum() || availability.automaticDefault())
        ? new QuorumPolicy(epoch, 1, initialMinimum, mode, availability.automaticDefault())
        : QuorumPolicy.NONE;
  }

  /** Whether the node retries this election without an operator. */
  boolean retriesUnattended() {
    return cause == Cause.REELECTION || cause == Cause.TIMEOUT;
  }

  /** Whether the candidate has waited long enough for peers that do not respond. */
  boolean hasWaited(long sinceNanos, LeaderLimits limits, long nowNanos) {

    return nowNanos - sinceNanos
        >= (cause.isUrgent() ? limits.heartbeatNanos() : limits.linkTimeoutNanos());
  }
}
