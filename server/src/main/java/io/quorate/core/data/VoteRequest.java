package io.quorate.core.data;

/**
 * From a candidate: asks a node to refuse every older epoch from now on.
 *
 * @param candidate the leadership to grant
 * @param released a leadership whose own leader has already granted the candidate's, so that its
 *     leases no longer matter; else {@link Leadership#NONE}
 * @param force whether to ignore leases, at the risk of losing confirmed writes
 * @param minWriteQuorum the cluster's least write quorum
 * @param leaseNanos the cluster's lease
 * @param membersEpoch {@link JointConfig#epoch} of the nodes that the candidate knows
 */
public record VoteRequest(
    Leadership candidate,
    Leadership released,
    boolean force,
    int minWriteQuorum,
    long leaseNanos,
    long membersEpoch) {}
