package io.quorate.core.health;

import io.quorate.core.data.Membership;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.NodeState;

/**
 * Decides which followers lag, and so what "soon" means: a write can be confirmed soon if followers
 * that do not lag can give it its quorum. Also decides which of those that lag have stalled. {@link
 * FollowerHealth.Verdict} follows from both.
 *
 * <p>Heartbeats cannot tell. They pass a queue of writes that takes minutes to drain. So lag is the
 * age of the oldest write that a follower has not acknowledged. A follower whose disk stalls lags,
 * too.
 */
public final class LagDetector {

  /** How far replication to a follower has come. */
  public interface Position {
    /**
     * Nothing through this version is in flight: the follower has acknowledged it, or gets it in
     * the current snapshot.
     */
    long base();

    /** No version through this one keeps a new write from reaching the follower. */
    long reached();
  }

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

  public LagDetector(NodeState state, long linkTimeoutNanos) {
    this.state = state;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  public void onPaused(long nanos) {
    pausedNanos += nanos;
  }

  /** Ages the writes. */
  public void tick(long nowNanos) {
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

  /**
   * Measures and judges a follower. Call this once for each follower after each {@link #tick}.
   *
   * @param probing whether the leader has no working link to the follower
   */
  public void measure(FollowerHealth follower, Position position, boolean probing) {
    boolean backlogged = follower.lagging && !probing;
    follower.meter().tick(elapsedNanos, backlogged, allowanceNanos(LAG_TIMEOUTS));
    Backlog backlog = state.history().backlog();
    long lackedBytes = backlog.bytesBetween(position.base(), backlog.last());
    follower.catchUpNanos = follower.meter().nanosFor(lackedBytes, linkTimeoutNanos);
    update(follower, position);
  }

  /** Judges the follower again. */
  public void update(FollowerHealth follower, Position position) {
    VersionAges expected = follower.lagging ? dueForRecovery : due;
    follower.lagging =
        position.reached() < expected.oldThrough() || follower.diskSpeed() == DiskSpeed.STALLING;
    follower.stalled = follower.lagging && hasStalled(follower, position);
  }

  /**
   * A snapshot in progress excuses the writes that it contains, because new writes pass it. On a
   * failing disk, only acknowledged writes count: its snapshot starts over and over, and it
   * receives requests that it cannot persist.
   */
  private boolean hasStalled(FollowerHealth follower, Position position) {
    long limitNanos = allowanceNanos(RECOVERY_TIMEOUTS);
    if (follower.hasFailingDisk()) {
      return position.reached() < dueForRecovery.oldThrough()
          && follower.meter().sinceAcknowledgedNanos() > limitNanos;
    }
    return position.base() < dueForRecovery.oldThrough()
        && follower.meter().sinceProgressNanos() > limitNanos;
  }

  /** Whether a follower that has all versions through this one lacks only the most recent. */
  public boolean isClose(long acknowledgedThrough) {
    return acknowledgedThrough >= dueIfClose.oldThrough();
  }

  /** Whether this version was assigned more than a link timeout ago. */
  public boolean isOld(long version) {
    return version <= slow.oldThrough();
  }
}
