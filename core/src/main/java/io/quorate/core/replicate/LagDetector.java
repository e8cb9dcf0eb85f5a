package io.quorate.core.replicate;

import io.quorate.core.data.Membership;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.FollowerState;

/**
 * Decides which followers lag, and so what "soon" means: a write can be confirmed soon if followers
 * that do not lag can give it its quorum. Also decides which of those that lag have stalled. {@link
 * FollowerHealth} follows from both.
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
   *
   * <p>A lagging follower has stalled after as many without progress. That is less than the default
   * timeout, so a write that back pressure holds for a hung follower is released in time.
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

  /** The time of the last tick, without those pauses. */
  private long tickedNanos = Long.MAX_VALUE;

  /** The time between the last two ticks, likewise. */
  private long elapsedNanos;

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
    long runningNanos = nowNanos - pausedNanos;
    elapsedNanos = runningNanos > tickedNanos ? runningNanos - tickedNanos : 0;
    tickedNanos = runningNanos;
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

  /** Measures and judges a follower. Call this once for each follower after each {@link #tick}. */
  void measure(FollowerProgress follower) {
    boolean backlogged = follower.lagging && follower.state != FollowerState.PROBING;
    follower.meter.tick(elapsedNanos, backlogged, allowanceNanos(LAG_TIMEOUTS));
    Backlog backlog = state.history().backlog();
    long lackedBytes = backlog.bytesBetween(follower.base(), backlog.last());
    follower.catchUpNanos = follower.meter.nanosFor(lackedBytes, linkTimeoutNanos);
    update(follower);
  }

  /** Judges the follower again. One that lags is no longer streaming. */
  void update(FollowerProgress follower) {
    VersionAges expected = follower.lagging ? dueForRecovery : due;
    follower.lagging =
        follower.reached() < expected.oldThrough() || follower.diskSpeed == DiskSpeed.STALLING;
    follower.stalled = follower.lagging && hasStalled(follower);
    if (follower.lagging && follower.state == FollowerState.STREAMING) {
      follower.state = FollowerState.CATCHING_UP;
    }
  }

  /**
   * A snapshot in progress excuses the writes that it contains, because new writes pass it. On a
   * failing disk, only acknowledged writes count: its snapshot starts over and over, and it
   * receives requests that it cannot persist.
   */
  private boolean hasStalled(FollowerProgress follower) {
    long limitNanos = allowanceNanos(RECOVERY_TIMEOUTS);
    if (follower.hasFailingDisk()) {
      return follower.reached() < dueForRecovery.oldThrough()
          && follower.meter.sinceAcknowledgedNanos() > limitNanos;
    }
    return follower.base() < dueForRecovery.oldThrough()
        && follower.meter.sinceProgressNanos() > limitNanos;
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
