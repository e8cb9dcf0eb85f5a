package io.quorate.core.message;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import org.jspecify.annotations.Nullable;

/**
 * A node's reply to a leader or a candidate.
 *
 * @param process the responding process
 * @param leadership the leadership whose epoch the node has entered; {@link Leadership#NONE} if
 *     there is none yet
 * @param votedFor the node's latest vote: it refuses every lower epoch
 * @param appliedVersion all versions through this one are applied
 * @param lastVersion the newest version seen; 0 if the node is empty
 * @param intact whether the node still has everything that it ever acknowledged
 * @param leading whether the node is a leader
 * @param candidate whether the node is a candidate
 * @param removed whether the node was removed from its cluster; set only in pre-vote replies
 * @param readLeaseLeftNanos how long a leader's read lease still keeps the node from voting
 * @param install progress of the incoming snapshot
 * @param acknowledged the versions of an append that the node applied, or skipped because it has
 *     something newer. In the vote of a node that is not intact: the newest version that it has
 *     applied
 * @param members the node's membership, if the requester's is out of date; else null
 * @param policy the node's quorum policy, in the reply to a heartbeat or a vote request; null in
 *     other replies, and if the node's release has no policies
 * @param settings the settings that the node stores with that policy; null if it has none, and if
 *     its release does not report them
 * @param marks the node's quorum marks, in the reply to a leader whose epoch it has not entered
 * @param zone the process's zone, or empty, in the reply to a heartbeat; null in other replies, and
 *     if the node's release has no zones
 * @param diskFull whether the node's disk has refused space, in the reply to a heartbeat. Its log
 *     may still take writes for a while
 * @param diskSpeed the speed of the node's disk, in the reply to a heartbeat
 */
public record Reply(
    Verdict verdict,
    ProcessIdentity process,
    Leadership leadership,
    Leadership votedFor,
    long appliedVersion,
    long lastVersion,
    boolean intact,
    boolean leading,
    boolean candidate,
    boolean removed,
    long readLeaseLeftNanos,
    Install install,
    VersionRanges acknowledged,
    @Nullable Membership members,
    @Nullable QuorumPolicy policy,
    @Nullable ClusterSettings settings,
    QuorumMarks marks,
    @Nullable String zone,
    boolean diskFull,
    DiskSpeed diskSpeed) {

  /** Describes a node that replied {@link Verdict#FULL}, worded to follow its name. */
  public static final String NO_CAPACITY = "has a full disk or store";

  /** Whether the node accepted the request, or why not. */
  public enum Verdict {
    ACCEPTED,
    /** The request was meant for another incarnation or boot. */
    WRONG_PROCESS,
    /**
     * The node has voted in a later epoch, or for another candidate in this one. Or it has not
     * entered this epoch, or has data of another leadership.
     */
    OTHER_LEADERSHIP,
    /** The node does not expect this snapshot chunk, or cannot take this append or chunk yet. */
    UNEXPECTED_CHUNK,
    /** The node cannot vote yet, because a leader may still hold a read lease from it. */
    BLOCKED_BY_READ_LEASE,
    /** The node has a different minimum write quorum. */
    MIN_WRITE_QUORUM_MISMATCH,
    /** The node has a different read lease duration, or none because it has no disk. */
    READ_LEASE_MISMATCH,
    /** The node's disk or store is full. */
    FULL,
    /** The candidate has missed the latest membership change. */
    STALE_MEMBERSHIP
  }

  /**
   * The progress of an incoming snapshot.
   *
   * @param attempt number of the snapshot; 0 if there is none
   * @param nextNumber number of the chunk that the node expects
   */
  public record Install(long attempt, int nextNumber) {
    public static final Install NONE = new Install(0, 0);
  }

  /** The reply of a node that is neither a candidate nor removed. */
  public Reply(
      Verdict verdict,
      ProcessIdentity process,
      Leadership leadership,
      Leadership vote,
      long appliedVersion,
      long lastVersion,
      boolean intact,
      boolean leading,
      long readLeaseLeftNanos,
      Install install,
      VersionRanges acknowledged) {
    this(
        verdict,
        process,
        leadership,
        vote,
        appliedVersion,
        lastVersion,
        intact,
        leading,
        false,
        false,
        readLeaseLeftNanos,
        install,
        acknowledged,
        null,
        null,
        null,
        QuorumMarks.NONE,
        null,
        false,
        DiskSpeed.NORMAL);
  }

  /** A copy that marks the node as a leader. */
  public Reply asLeader() {
    return with(true, false, removed, readLeaseLeftNanos, members, policy, settings, marks);
  }

  /** A copy that marks the node as a candidate. */
  public Reply asCandidate() {
    return with(false, true, removed, readLeaseLeftNanos, members, policy, settings, marks);
  }

  /** A copy that marks the node as removed from its cluster. */
  public Reply asRemoved() {
    return with(leading, candidate, true, readLeaseLeftNanos, members, policy, settings, marks);
  }

  /** A copy that includes a membership that the requester has missed. */
  public Reply with(Membership newer) {
    return with(leading, candidate, removed, readLeaseLeftNanos, newer, policy, settings, marks);
  }

  /**
   * A copy that includes the quorum policy and the settings of the node's membership, if it has
   * one.
   */
  public Reply withPolicyOf(@Nullable Membership stored) {
    return with(
        leading,
        candidate,
        removed,
        readLeaseLeftNanos,
        members,
        stored == null ? QuorumPolicy.NONE : stored.policy(),
        stored == null ? null : stored.settings(),
        marks);
  }

  /** A copy that includes the node's quorum marks. */
  public Reply with(QuorumMarks reached) {
    return with(
        leading, candidate, removed, readLeaseLeftNanos, members, policy, settings, reached);
  }

  /** A copy in which the node is not free to vote for at least this long. */
  public Reply boundFor(long nanos) {
    return with(
        leading,
        candidate,
        removed,
        Math.max(readLeaseLeftNanos, nanos),
        members,
        policy,
        settings,
        marks);
  }

  /** A copy that includes the process's zone, and the condition of its disk. */
  public Reply withMachine(String own, boolean isDiskFull, DiskSpeed speed) {
    return new Reply(
        verdict,
        process,
        leadership,
        votedFor,
        appliedVersion,
        lastVersion,
        intact,
        leading,
        candidate,
        removed,
        readLeaseLeftNanos,
        install,
        acknowledged,
        members,
        policy,
        settings,
        marks,
        own,
        isDiskFull,
        speed);
  }

  /** A copy that reports the versions and the incoming snapshot of an earlier reply. */
  public Reply withProgressOf(Reply earlier) {
    return new Reply(
        verdict,
        process,
        leadership,
        votedFor,
        earlier.appliedVersion,
        earlier.lastVersion,
        intact,
        leading,
        candidate,
        removed,
        readLeaseLeftNanos,
        earlier.install,
        acknowledged,
        members,
        policy,
        settings,
        marks,
        zone,
        diskFull,
        diskSpeed);
  }

  private Reply with(
      boolean isLeader,
      boolean isCandidate,
      boolean isRemoved,
      long boundNanos,
      @Nullable Membership newer,
      @Nullable QuorumPolicy stored,
      @Nullable ClusterSettings storedSettings,
      QuorumMarks reached) {
    return new Reply(
        verdict,
        process,
        leadership,
        votedFor,
        appliedVersion,
        lastVersion,
        intact,
        isLeader,
        isCandidate,
        isRemoved,
        boundNanos,
        install,
        acknowledged,
        newer,
        stored,
        storedSettings,
        reached,
        zone,
        diskFull,
        diskSpeed);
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
   * Whether the node's vote or read lease may count towards a quorum: it has the same settings as
   * the requester, has entered an epoch, and still has everything that it acknowledged.
   */
  public boolean hasIntactData() {
    if (verdict == Verdict.MIN_WRITE_QUORUM_MISMATCH || verdict == Verdict.READ_LEASE_MISMATCH) {
      return false;
    }
    return intact && !isUninitialised();
  }

  /** Describes the node's data, worded to follow its name. */
  public String describeData() {
    return isEmpty()
        ? "holds nothing"
        : "holds mutations through " + new Revision(leadership.epoch(), lastVersion);
  }
}
