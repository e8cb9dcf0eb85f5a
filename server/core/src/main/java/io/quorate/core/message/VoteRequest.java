package io.quorate.core.message;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;

/**
 * A candidate's request for a vote. As with a prepare in Paxos, the voter promises to refuse every
 * lower epoch, and does not compare its data with the candidate's.
 *
 * @param proposed the leadership to vote for
 * @param resigned a leadership whose own leader has already voted for the candidate, which voids
 *     its read leases; else {@link Leadership#NONE}
 * @param force whether to ignore read leases, at the risk of losing confirmed writes
 * @param initialMinimum the minimum write quorum with which the cluster was created
 * @param readLeaseNanos the cluster's read lease duration
 * @param membersEpoch the {@link JointConfig#epoch} of the candidate's membership
 */
public record VoteRequest(
    Leadership proposed,
    Leadership resigned,
    boolean force,
    int initialMinimum,
    long readLeaseNanos,
    long membersEpoch) {}
