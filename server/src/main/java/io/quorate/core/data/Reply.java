package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * A node's reply to a leader or a candidate.
 *
 * @param process who answers
 * @param leadership the leadership whose epoch it has entered; {@link Leadership#NONE} when none
 *     yet
 * @param votedFor the latest leadership that it has granted: it refuses every epoch below
 * @param appliedVersion all versions through this one are applied
 * @param lastVersion newest version seen; 0 means that it holds nothing
 * @param complete whether it holds all that it ever acknowledged
 * @param leading whether it leads itself
 * @param candidate whether it asks to lead
 * @param removed whether it was removed from its cluster; told only to candidates
 * @param leaseLeftNanos how long it still grants nothing, because a leader holds a lease from it
 * @param install progress of the snapshot that is arriving
 * @param acknowledged the versions of an append that it has applied, or skipped because it has
 *     something newer
 * @param members the nodes of the cluster, if the one that asks knows only earlier ones; else null
 */
public record Reply(
    Verdict verdict,
    ProcessIdentity process,
    Leadership leadership,
    Leadership votedFor,
    long appliedVersion,
    long lastVersion,
    boolean complete,
    boolean leading,
    boolean candidate,
    boolean removed,
    long leaseLeftNanos,
    Install install,
    VersionRanges acknowledged,
    @Nullable Membership members) {

  /** Describes a node that has no room for what it is sent. */
  public static final String NO_ROOM = "has no room for more, on its disk or in its memory";

  /** Whether the node accepted the request, or why not. */
  public enum Verdict {
    ACCEPTED,
    /** It was meant for another incarnation or boot. */
    OTHER_PROCESS,
    /**
     * The node has granted a newer epoch, or this one to another candidate. Or it has not entered
     * this epoch, or has data of another leadership.
     */
    OTHER_LEADERSHIP,
    /** A chunk of a snapshot that the node is not waiting for. */
    OTHER_SNAPSHOT,
    /** A leader may still hold a lease from this node: it grants nothing yet. */
    LEASED,
    /** The node has another least write quorum. */
    OTHER_MIN_WRITE_QUORUM,
    /** The node has another lease, or none because it has no disk. */
    OTHER_LEASE,
    /** Its disk or its memory has no room. */
    FULL,
    /** The candidate does not know of the latest change of the cluster's nodes. */
    OTHER_MEMBERS
  }

  /**
   * A snapshot that is arriving.
   *
   * @param attempt number of the snapshot; 0 when none is arriving
   * @param nextNumber number of the chunk that it waits for
   */
  public record Install(long attempt, int nextNumber) {
    public static final Install NONE = new Install(0, 0);
  }

  /** The reply of a node that has entered and granted the same leadership. */
  public Reply(
      Verdict verdict,
      ProcessIdentity process,
      Leadership leadership,
      long appliedVersion,
      long lastVersion,
      VersionRanges acknowledged) {
    this(
        verdict,
        process,
        leadership,
        leadership,
        appliedVersion,
        lastVersion,
        true,
        false,
        0,
        Install.NONE,
        acknowledged);
  }

  /** The reply of a node that neither leads nor asks to lead. */
  public Reply(
      Verdict verdict,
      ProcessIdentity process,
      Leadership leadership,
      Leadership granted,
      long appliedVersion,
      long lastVersion,
      boolean complete,
      boolean leading,
      long leaseLeftNanos,
      Install install,
      VersionRanges acknowledged) {
    this(
        verdict,
        process,
        leadership,
        granted,
        appliedVersion,
        lastVersion,
        complete,
        leading,
        false,
        false,
        leaseLeftNanos,
        install,
        acknowledged,
        null);
  }

  /** The same, of a node that leads. */
  public Reply ofLeader() {
    return with(true, false, removed, members);
  }

  /** The same, of a node that asks to lead. */
  public Reply ofCandidate() {
    return with(false, true, removed, members);
  }

  /** The same, of a node that was removed from its cluster. */
  public Reply ofRemoved() {
    return with(leading, candidate, true, members);
  }

  /** The same, which tells the one that asks of a change of the cluster's nodes. */
  public Reply with(Membership newer) {
    return with(leading, candidate, removed, newer);
  }

  private Reply with(
      boolean nowLeading, boolean nowStanding, boolean nowRemoved, @Nullable Membership newer) {
    return new Reply(
        verdict,
        process,
        leadership,
        votedFor,
        appliedVersion,
        lastVersion,
        complete,
        nowLeading,
        nowStanding,
        nowRemoved,
        leaseLeftNanos,
        install,
        acknowledged,
        newer);
  }

  /** Whether the node holds nothing. */
  public boolean isEmpty() {
    return lastVersion == 0;
  }

  /** Whether the node has never entered an epoch. */
  public boolean isUninitialised() {
    return leadership.equals(Leadership.NONE);
  }

  /**
   * Whether the node counts in an election: it has the same settings as the candidate, and still
   * has all that it acknowledged.
   */
  public boolean counts() {
    if (verdict == Verdict.OTHER_MIN_WRITE_QUORUM || verdict == Verdict.OTHER_LEASE) {
      return false;
    }
    return complete && !isUninitialised();
  }

  /** What the node holds, in words. */
  public String holds() {
    return isEmpty()
        ? "holds nothing"
        : "holds mutations through " + new Revision(leadership.epoch(), lastVersion);
  }
}
