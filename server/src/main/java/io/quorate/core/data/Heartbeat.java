package io.quorate.core.data;

/**
 * From the leader: who leads, and its progress. Asks a follower for its identity and progress.
 *
 * @param leadership {@link Leadership#NONE} from a node that does not lead yet and only asks
 * @param base the version at which the leadership began
 * @param process the receiver's process, as the sender knows it; {@link ProcessIdentity#NONE} if it
 *     does not yet
 * @param elected whether the nodes have granted it: only then does a node with data of another
 *     leadership follow it
 * @param unclean whether confirmed writes may have been lost before it
 * @param lastVersion newest version assigned
 * @param confirmedVersion all versions through this one are confirmed
 * @param tombstoneFloor tombstones at or below it may be removed
 * @param receiptFloor receipts of writes at or below it are gone
 * @param minWriteQuorum the cluster's least write quorum; 0 where there is none
 * @param leaseNanos the cluster's lease: how long after its reply the receiver grants no other node
 *     an epoch; 0 without disks
 */
public record Heartbeat(
    Leadership leadership,
    ProcessIdentity process,
    long base,
    boolean elected,
    boolean unclean,
    long lastVersion,
    long confirmedVersion,
    long tombstoneFloor,
    long receiptFloor,
    int minWriteQuorum,
    long leaseNanos) {

  /** From a node that does not lead. */
  public static Heartbeat preVote(int minWriteQuorum, long leaseNanos) {
    return new Heartbeat(
        Leadership.NONE,
        ProcessIdentity.NONE,
        0,
        false,
        false,
        0,
        0,
        0,
        0,
        minWriteQuorum,
        leaseNanos);
  }
}
