package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;

/**
 * Announces the leader and its progress, and requests the follower's identity and progress. Without
 * a leadership, the message is a pre-vote request.
 *
 * @param leadership {@link Leadership#NONE} in a pre-vote request
 * @param startVersion the version at which the leadership began
 * @param process the receiver's process; {@link ProcessIdentity#NONE} if the sender does not know
 *     it yet
 * @param elected whether the sender won an election. Only then does a node with data of another
 *     leadership follow it
 * @param unclean whether confirmed writes of earlier epochs may have been lost
 * @param lastVersion the newest version assigned
 * @param confirmedVersion all versions through this one are confirmed
 * @param tombstoneFloor tombstones at or below this version may be removed
 * @param receiptFloor receipts at or below this version have expired
 * @param initialMinimum the minimum write quorum with which the cluster was created
 * @param readLeaseNanos the cluster's full read lease; 0 without disks
 * @param health the leader's contact with its followers, and the read lease that it requests
 * @param marks how far each write quorum has been reached
 */
public record Heartbeat(
    Leadership leadership,
    ProcessIdentity process,
    long startVersion,
    boolean elected,
    boolean unclean,
    long lastVersion,
    long confirmedVersion,
    long tombstoneFloor,
    long receiptFloor,
    int initialMinimum,
    long readLeaseNanos,
    LeaderHealth health,
    QuorumMarks marks) {

  public Heartbeat with(LeaderHealth reported, QuorumMarks reached) {
    return new Heartbeat(
        leadership,
        process,
        startVersion,
        elected,
        unclean,
        lastVersion,
        confirmedVersion,
        tombstoneFloor,
        receiptFloor,
        initialMinimum,
        readLeaseNanos,
        reported,
        reached);
  }

  /** How long after its reply the receiver votes for no other node. */
  public long requestedReadLeaseNanos() {
    return health.readLeaseNanos() > 0
        ? Math.min(health.readLeaseNanos(), readLeaseNanos)
        : readLeaseNanos;
  }

  /**
   * Requests the state of the receiver and changes nothing there: a pre-vote, or a first contact.
   */
  public static Heartbeat probe(int initialMinimum, long readLeaseNanos) {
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
        initialMinimum,
        readLeaseNanos,
        LeaderHealth.UNREPORTED,
        QuorumMarks.NONE);
  }
}
