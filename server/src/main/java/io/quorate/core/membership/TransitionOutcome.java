package io.quorate.core.membership;

/**
 * How a handover of the leadership, or a change of the cluster's nodes, ended.
 *
 * @param reason why it was not done; empty when it was
 * @param epoch of the leadership that began with it; 0 when it was not done
 * @param pausedNanos how long writes waited
 */
public record TransitionOutcome(Kind kind, String reason, long epoch, long pausedNanos) {

  /** The ways in which it can end. */
  public enum Kind {
    /** The follower leads, or the nodes are as asked for. */
    DONE,
    /** All is as before, or another node was elected. */
    REFUSED,
    /** It had begun when the time was over, or this node stopped leading: it may still be done. */
    UNKNOWN
  }

  static TransitionOutcome done(long epoch, long pausedNanos) {
    return new TransitionOutcome(Kind.DONE, "", epoch, pausedNanos);
  }

  static TransitionOutcome refused(String reason) {
    return new TransitionOutcome(Kind.REFUSED, reason, 0, 0);
  }

  static TransitionOutcome unknown(String reason) {
    return new TransitionOutcome(Kind.UNKNOWN, reason, 0, 0);
  }
}
