package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.view.ElectionCause;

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
    ElectionCause cause,
    boolean force,
    Leadership resigned,
    long leadershipId,
    boolean durable,
    int initialMinimum,
    long readLeaseNanos,
    AvailabilitySettings availability) {

  /** At most this many voters may be missing: every confirmed write is on more nodes. */
  int maxMissingVoters(QuorumPolicy policy) {
    return cause == ElectionCause.ADDRESS_CHANGE ? 0 : policy.minimumOr(initialMinimum);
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
    return cause == ElectionCause.REELECTION || cause == ElectionCause.TIMEOUT;
  }

  /** Whether the candidate has waited long enough for peers that do not respond. */
  boolean hasWaited(long sinceNanos, LeaderLimits limits, long nowNanos) {

    return nowNanos - sinceNanos
        >= (cause.isUrgent() ? limits.heartbeatNanos() : limits.linkTimeoutNanos());
  }
}
