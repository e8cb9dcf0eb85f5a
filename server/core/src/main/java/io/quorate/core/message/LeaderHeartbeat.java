package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;

/**
 * Announces a leader and its progress, and requests a read lease.
 *
 * @param process the receiver's process; {@link ProcessIdentity#NONE} if the leader does not know
 *     it yet, or must not let it enter the first epoch at once
 * @param health the leader's contact with its followers, and the read lease that it requests
 * @param marks how far each write quorum has been reached
 */
public record LeaderHeartbeat(
    Mandate mandate,
    ProcessIdentity process,
    Progress progress,
    Floors floors,
    SharedSettings settings,
    LeaderHealth health,
    QuorumMarks marks)
    implements Heartbeat {

  /** How a leadership began. */
  public enum Origin {
    /** The leader found its followers empty, and held no election. */
    FOUNDED,
    ELECTED,
    /** Elected, but confirmed writes of earlier epochs may have been lost. */
    ELECTED_UNCLEAN
  }

  /**
   * What stays the same throughout a leadership.
   *
   * @param startVersion the version at which the leadership began
   */
  public record Mandate(Leadership leadership, long startVersion, Origin origin) {}

  /**
   * How far the leader's writes have come.
   *
   * @param lastVersion the newest version assigned
   * @param confirmedVersion all versions through this one are confirmed
   * @param committedVersion that of the leader's commit point; 0 if it reports none
   */
  public record Progress(long lastVersion, long confirmedVersion, long committedVersion) {
    public static final Progress NONE = new Progress(0, 0, 0);

    /** With nothing confirmed. */
    public static Progress assignedThrough(long lastVersion) {
      return new Progress(lastVersion, 0, 0);
    }

    public Progress confirmedThrough(long version) {
      return new Progress(lastVersion, version, committedVersion);
    }

    public Progress committedThrough(long version) {
      return new Progress(lastVersion, confirmedVersion, version);
    }
  }

  /**
   * What the receiver may forget.
   *
   * @param tombstoneFloor tombstones at or below this version may be removed
   * @param receiptFloor receipts at or below this version have expired
   */
  public record Floors(long tombstoneFloor, long receiptFloor) {
    public static final Floors NONE = new Floors(0, 0);

    public Floors withTombstoneFloor(long version) {
      return new Floors(version, receiptFloor);
    }

    public Floors withReceiptFloor(long version) {
      return new Floors(tombstoneFloor, version);
    }
  }

  /** The heartbeat of a leader that has no writes, and reports nothing about its followers. */
  public static LeaderHeartbeat beforeFirstWrite(
      Mandate mandate, ProcessIdentity process, SharedSettings settings) {
    return new LeaderHeartbeat(
        mandate,
        process,
        Progress.NONE,
        Floors.NONE,
        settings,
        LeaderHealth.UNREPORTED,
        QuorumMarks.NONE);
  }

  @Override
  public Leadership leadership() {
    return mandate.leadership();
  }

  /**
   * Whether the leader won an election. Only then does a node with data of another leadership
   * follow it.
   */
  public boolean elected() {
    return mandate.origin() != Origin.FOUNDED;
  }

  /** Whether confirmed writes of earlier epochs may have been lost. */
  public boolean unclean() {
    return mandate.origin() == Origin.ELECTED_UNCLEAN;
  }

  /** How long after its reply the receiver votes for no other node. */
  public long requestedReadLeaseNanos() {
    return health.readLeaseNanos() > 0
        ? Math.min(health.readLeaseNanos(), settings.readLeaseNanos())
        : settings.readLeaseNanos();
  }
}
