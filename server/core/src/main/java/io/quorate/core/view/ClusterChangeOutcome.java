package io.quorate.core.view;

/**
 * The outcome of a switchover, a membership change or a quorum change.
 *
 * @param reason why the change is not done; empty if it is
 * @param epoch the epoch that the change began; 0 if it is not done
 * @param pausedNanos how long writes were held
 */
public record ClusterChangeOutcome(Kind kind, String reason, long epoch, long pausedNanos) {

  /** The possible outcomes. */
  public enum Kind {
    /** The target leads, or the membership or quorum is as requested. */
    DONE,
    /** Nothing has changed, or another node was elected. */
    REFUSED,
    /** The deadline passed or this node stepped down. The change may still complete. */
    UNKNOWN
  }

  public static ClusterChangeOutcome done(long epoch, long pausedNanos) {
    return new ClusterChangeOutcome(Kind.DONE, "", epoch, pausedNanos);
  }

  public static ClusterChangeOutcome refused(String reason) {
    return new ClusterChangeOutcome(Kind.REFUSED, reason, 0, 0);
  }

  public static ClusterChangeOutcome unknown(String reason) {
    return new ClusterChangeOutcome(Kind.UNKNOWN, reason, 0, 0);
  }
}
