package io.quorate.core.membership;

/**
 * The outcome of a switchover, a membership change or a quorum change.
 *
 * @param reason why the transition is not done; empty if it is
 * @param epoch the epoch that the transition began; 0 if it is not done
 * @param pausedNanos how long writes were held
 */
public record TransitionOutcome(Kind kind, String reason, long epoch, long pausedNanos) {

  /** The possible outcomes. */
  public enum Kind {
    /** The target leads, or the membership or quorum is as requested. */
    DONE,
    /** Nothing has changed, or another node was elected. */
    REFUSED,
    /** The deadline passed or this node stepped down. The transition may still complete. */
    UNKNOWN
  }

  static TransitionOutcome done(long epoch, long pausedNanos) {
    return new TransitionOutcome(Kind.DONE, "", epoch, pausedNanos);
  }

  public static TransitionOutcome refused(String reason) {
    return new TransitionOutcome(Kind.REFUSED, reason, 0, 0);
  }

  static TransitionOutcome unknown(String reason) {
    return new TransitionOutcome(Kind.UNKNOWN, reason, 0, 0);
  }
}
