package io.quorate.core.replicate;

import io.quorate.core.data.Membership;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.FollowerState;

/**
 * Decides which followers lag, and so what "soon" means: a write can be confirmed soon if followers
 * that do not lag can give it its quorum. {@link FollowerHealth} follows from this.
 *
 * <p>Heartbeats cannot tell. They pass a queue of writes that takes minutes to drain. So lag is the
 * age of the oldest write that a follower has not acknowledged. A follower whose disk stalls lags,
 * too.
 */
final class LagDetector {

  /**
   * A follower lags beyond this many link timeouts. With default settings, that is when a write
   * that needs the follower times out.
   */
  private static final double LAG_TIMEOUTS = 2.5;

  /**
   * A lagging follower has recovered below this many. With a single threshold, a follower close to
   * it would begin an outage with every write, and use up the extensions of all grace periods.
   */
  private static final double RECOVERY_TIMEOUTS = 2;

  /** A follower is close below this many, which is for how long writes may be held for it. */
  private static final double CLOSE_TIMEOUTS = 0.5;

  /**
   * The delay that is injected on all links is not lag. A write may incur it three times: its
   * sources travel first, and they may have to wait for the group before them.
   */
  private static final int DELAYS_PER_WRITE = 3;

  private final NodeState state;
  private final long linkTimeoutNanos;
  private final VersionAges dueIfClose = new VersionAges();
  private final VersionAges slow = new VersionAges();
  private final VersionAges dueForRecovery = new VersionAges();
  private final VersionAges due = new VersionAges();

  /** How long the leader has been paused in total. Writes do not age meanwhile. */
  private long pausedNanos;

  private long tickedNanos;

  LagDetector(NodeState state, long linkTimeoutNanos) {
    this.state = state;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  void onPaused(long nanos) {
    pausedNanos += nanos;
  }

  /** Ages the writes. */
  void tick(long nowNanos) {
    long last = state.history().backlog().last();
    tickedNanos = nowNanos;
    long runningNanos = nowNanos - pausedNanos;
    dueIfClose.tick(last, allowanceNanos(CLOSE_TIMEOUTS), runningNanos);
    slow.tick(last, linkTimeoutNanos, runningNanos);
    dueForRecovery.tick(last, allowanceNanos(RECOVERY_TIMEOUTS), runningNanos);
    due.tick(last, allowanceNanos(LAG_TIMEOUTS), runningNanos);
  }

  private long allowanceNanos(double linkTimeouts) {
    Membership members = state.membership();
    long delayNanos = members == null ? 0 : members.maxDelayNanos();
    return (long) (linkTimeouts * linkTimeoutNanos) + DELAYS_PER_WRITE * delayNanos;
  }

  /** Judges the follower again. One that lags is no longer streaming. */
  void update(FollowerProgress follower) {
    VersionAges expected = follower.lagging ? dueForRecovery : due;
    follower.lagging =
        follower.reached() < expected.oldThrough() || follower.diskSpeed == DiskSpeed.STALLING;
    follower.overdue = follower.lagging && isOverdue(follower);
    if (follower.lagging && follower.state == FollowerState.STREAMING) {
      follower.state = FollowerState.CATCHING_UP;
    }
  }

  /**
   * A follower that has just returned gets time to catch up, and new writes pass a snapshot. A
   * failing disk has neither excuse: its snapshot starts over and over, and would cover every write
   * before that is due.
   */
  private boolean isOverdue(FollowerProgress follower) {
    if (follower.hasFailingDisk()) {
      return follower.reached() < due.oldThrough();
    }
    return follower.base() < due.oldThrough() && hasHadTime(follower);
  }

  /** Whether the follower has been back for long enough to catch up. */
  private boolean hasHadTime(FollowerProgress follower) {
    return tickedNanos - follower.returnedNanos > allowanceNanos(LAG_TIMEOUTS);
  }

  /** Whether the follower has acknowledged all but the most recent writes. */
  boolean isClose(FollowerProgress follower) {
    return follower.acknowledged.through() >= dueIfClose.oldThrough();
  }

  /** Whether this version was assigned more than a link timeout ago. */
  boolean isOld(long version) {
    return version <= slow.oldThrough();
  }
}
