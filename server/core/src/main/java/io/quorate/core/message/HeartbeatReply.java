package io.quorate.core.message;

import io.quorate.core.data.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a {@link Heartbeat} of either kind.
 *
 * @param stored null if the node refuses the sender's settings or is a rival leader
 */
public record HeartbeatReply(
    Verdict verdict,
    Role role,
    Responder responder,
    @Nullable ReportedPolicy stored,
    Machine machine,
    News news)
    implements Reply {

  /**
   * Where the node runs, and the condition of its disk and its data.
   *
   * @param zone the process's zone, or empty; null if the node reports nothing
   * @param diskFull whether the disk has refused space. The log may still take writes for a while
   * @param diverged whether the node's data is known to differ from that of a majority
   */
  public record Machine(
      @Nullable String zone, boolean diskFull, DiskSpeed diskSpeed, boolean diverged) {
    /** Assumed if the node reports nothing. */
    public static final Machine UNREPORTED = new Machine(null, false, DiskSpeed.NORMAL, false);

    /** Whether the disk is full or stalls. */
    public boolean hasFailingDisk() {
      return diskFull || diskSpeed == DiskSpeed.STALLING;
    }
  }

  /** What the node knows, and the sender may not. */
  public sealed interface News {

    record None() implements News {}

    /** For a leader whose epoch the node has not entered. */
    record ForLeader(QuorumMarks marks) implements News {}

    /**
     * For the sender of a {@link Probe}.
     *
     * @param removed whether the node was removed from its cluster
     * @param newerMembers the node's membership, if the sender's is out of date; else null
     */
    record ForProber(boolean removed, @Nullable Membership newerMembers) implements News {}
  }

  /** A reply that says no more than every reply does. */
  public HeartbeatReply(Verdict verdict, Role role, Responder responder) {
    this(verdict, role, responder, null, Machine.UNREPORTED, new News.None());
  }

  /** A copy in which the node claims this role. */
  public HeartbeatReply as(Role claimed) {
    return new HeartbeatReply(verdict, claimed, responder, stored, machine, news);
  }

  /** A copy that includes the node's quorum policy. */
  public HeartbeatReply with(ReportedPolicy policy) {
    return new HeartbeatReply(verdict, role, responder, policy, machine, news);
  }

  /** A copy that describes the node's machine. */
  public HeartbeatReply with(Machine own) {
    return new HeartbeatReply(verdict, role, responder, stored, own, news);
  }

  /** A copy with news for the sender. */
  public HeartbeatReply with(News told) {
    return new HeartbeatReply(verdict, role, responder, stored, machine, told);
  }

  /** A copy in which the node is not free to vote for at least this long. */
  public HeartbeatReply boundFor(long nanos) {
    return new HeartbeatReply(verdict, role, responder.boundFor(nanos), stored, machine, news);
  }

  /** A copy that reports other data, such as the part that is persisted. */
  public HeartbeatReply with(Holdings holdings) {
    return new HeartbeatReply(verdict, role, responder.with(holdings), stored, machine, news);
  }

  /** The node's quorum marks; none unless it has {@link News.ForLeader}. */
  public QuorumMarks marks() {
    return news instanceof News.ForLeader told ? told.marks() : QuorumMarks.NONE;
  }

  /** See {@link News.ForProber#removed}. */
  public boolean removed() {
    return news instanceof News.ForProber told && told.removed();
  }

  /** See {@link News.ForProber#newerMembers}. */
  public @Nullable Membership newerMembers() {
    return news instanceof News.ForProber told ? told.newerMembers() : null;
  }
}
