package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;

/**
 * A node's reply to a leader or a candidate. Every reply describes its {@link Responder}. What else
 * it holds depends on the request:
 *
 * <ul>
 *   <li>a heartbeat or a probe gets a {@link HeartbeatReply};
 *   <li>a vote request gets a {@link VoteReply};
 *   <li>an append that is accepted gets an {@link Acknowledgement};
 *   <li>a refused append, a snapshot chunk and TimeoutNow get a {@link PlainReply}.
 * </ul>
 */
public sealed interface Reply permits HeartbeatReply, VoteReply, Acknowledgement, PlainReply {

  /** Describes a node that replied {@link Verdict#FULL}, worded to follow its name. */
  String NO_CAPACITY = "has a full disk or store";

  /** Whether the node accepted the request, or why not. */
  enum Verdict {
    ACCEPTED,
    /** The request was meant for another incarnation or boot. */
    WRONG_PROCESS,
    /**
     * The node has voted in a later epoch, or for another candidate in this one. Or it has not
     * entered this epoch, or has data of another leadership.
     */
    OTHER_LEADERSHIP,
    /**
     * The node cannot take this append or snapshot chunk now: its log is busy, or the request does
     * not fit the snapshot that it is receiving. The leader backs off, and sends again.
     */
    SEND_AGAIN,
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

  /** The role that the node claims in a reply. */
  enum Role {
    /** Also for a node that follows nobody, and in a reply whose receiver needs no role. */
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  Verdict verdict();

  Role role();

  Responder responder();

  default boolean leading() {
    return role() == Role.LEADER;
  }

  default boolean candidate() {
    return role() == Role.CANDIDATE;
  }

  /** See {@link Responder#process}. */
  default ProcessIdentity process() {
    return responder().process();
  }

  /** See {@link Responder#votedFor}. */
  default Leadership votedFor() {
    return responder().votedFor();
  }

  /** See {@link Responder#readLeaseLeftNanos}. */
  default long readLeaseLeftNanos() {
    return responder().readLeaseLeftNanos();
  }

  /** See {@link Holdings#leadership}. */
  default Leadership leadership() {
    return responder().holdings().leadership();
  }

  /** See {@link Holdings#appliedVersion}. */
  default long appliedVersion() {
    return responder().holdings().appliedVersion();
  }

  /** See {@link Holdings#lastVersion}. */
  default long lastVersion() {
    return responder().holdings().lastVersion();
  }

  /** See {@link Holdings#intact}. */
  default boolean intact() {
    return responder().holdings().intact();
  }

  /** See {@link Holdings#install}. */
  default Holdings.Install install() {
    return responder().holdings().install();
  }

  /** Whether the node holds nothing. */
  default boolean isEmpty() {
    return lastVersion() == 0;
  }

  /** Whether the node has never entered an epoch. */
  default boolean isUninitialised() {
    return leadership().equals(Leadership.NONE);
  }

  /**
   * Whether the node's vote or read lease may count towards a quorum: it has the same settings as
   * the requester, has entered an epoch, and still has everything that it acknowledged.
   */
  default boolean hasIntactData() {
    if (verdict() == Verdict.MIN_WRITE_QUORUM_MISMATCH
        || verdict() == Verdict.READ_LEASE_MISMATCH) {
      return false;
    }
    return intact() && !isUninitialised();
  }

  /** Describes the node's data, worded to follow its name. */
  default String describeData() {
    return isEmpty()
        ? "holds nothing"
        : "holds mutations through " + new Revision(leadership().epoch(), lastVersion());
  }
}
