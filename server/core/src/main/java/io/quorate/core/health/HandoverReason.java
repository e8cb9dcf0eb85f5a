package io.quorate.core.health;

/**
 * Why a leader begins a switchover by itself, the gravest reason first. See
 * docs/internals/leadership.md#hand-overs for the table. Waits are in link timeouts.
 */
public enum HandoverReason {
  /** The leader's data differs from that of a majority, and its snapshots would spread that. */
  DIVERGED(Scope.ALWAYS, 0, 1, 4),

  /** During the wait, a follower whose disk fills at the same time reports that. */
  DISK_FULL(Scope.AUTOMATIC_FAILOVER, 1, 1, 4),

  DISK_SLOW(Scope.AUTOMATIC_FAILOVER, 1, 1, 4),

  /** The leader is outside the preferred zone. */
  ZONE(Scope.NO_CHANGE_IN_PROGRESS, 5, 5, 6);

  /** When a reason applies. */
  public enum Scope {
    ALWAYS,
    /** With manual failover or without disks, the operator decides who leads. */
    AUTOMATIC_FAILOVER,
    /** A mere preference waits for unfinished changes of the membership or the quorums. */
    NO_CHANGE_IN_PROGRESS
  }

  private final Scope scope;
  private final int firstWait;
  private final int baseWait;
  private final int maxDoublings;

  HandoverReason(Scope scope, int firstWait, int baseWait, int maxDoublings) {
    this.scope = scope;
    this.firstWait = firstWait;
    this.baseWait = baseWait;
    this.maxDoublings = maxDoublings;
  }

  public Scope scope() {
    return scope;
  }

  /** For how long a follower must have been a suitable target, after so many recent attempts. */
  public int waitTimeouts(int attempts) {
    return attempts == 0 ? firstWait : baseWait << Math.min(attempts, maxDoublings);
  }

  /** Earlier attempts are forgotten this long after the last one. */
  public int forgetTimeouts() {
    return 2 * (baseWait << maxDoublings);
  }
}
