package io.quorate.log.storage;

/**
 * The content of a data directory's {@code identity} file. {@code DataDirectory} has the format.
 *
 * @param incarnation a random ID, chosen when the directory was created
 * @param minWriteQuorum the {@code MIN_WRITE_QUORUM} with which the cluster was created
 * @param readLeaseNanos how long a leader may rely on a response from the node's latest process; 0
 *     before the first
 * @param clockOffsetMillis how far the cluster time is ahead of the machine's wall clock
 * @param format the format of the directory
 */
public record DirectoryIdentity(
    long incarnation,
    int minWriteQuorum,
    long readLeaseNanos,
    long clockOffsetMillis,
    int format) {}
