package io.quorate.core.state;

import io.quorate.core.store.Store;

/**
 * The cluster time, by which values expire. It starts at the first leader's wall time and advances
 * by monotonic clocks, across restarts and leaders: followers adopt their leader's time. So an
 * expiry time never changes once it is set, and stepping a wall clock makes nothing expire early or
 * late. A step changes only the offset between cluster time and the machine's wall time, in which
 * clients are given expiry times.
 *
 * <p>Owned by {@code Node}.
 */
public final class ClusterClock {

  /** If this many messages in a row are behind this clock, delay alone does not explain it. */
  private static final int LAGGING_MESSAGES_TO_ADJUST = 8;

  /** A node that is not certain of the time attributes a lag below this to message delay. */
  private static final long MAX_DELAY_MILLIS = 2_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final WallClock wall;
  private final Store store;

  /** The cluster time was {@code anchorMillis} at {@code anchorNanos} of the monotonic clock. */
  private long anchorMillis;

  private long anchorNanos;
  private long aheadMillis;
  private long sleptMillis;

  /** Whether this node measured the cluster time, adopted it from a node that did, or leads. */
  private boolean certain;

  /** Consecutive messages whose time was behind this clock, and the smallest lag among them. */
  private int laggingMessages;

  private long minLagMillis;

  /**
   * @param store converts expiry times to wall time for its readers
   */
  public ClusterClock(WallClock wall, Store store, long nowNanos) {
    this.wall = wall;
    this.store = store;
    this.sleptMillis = wall.sleptMillis();
    WallClock.Estimate estimate = wall.estimate(nowNanos);
    this.certain = estimate.certain();
    set(wall.millis(nowNanos) + estimate.aheadMillis(), nowNanos);
    setOffset(estimate.aheadMillis());
  }

  private void setOffset(long millis) {
    aheadMillis = isSignificant(millis) ? millis : 0;
    store.setClockOffset(aheadMillis);
  }

  public long millis(long nowNanos) {
    return anchorMillis + (nowNanos - anchorNanos) / NANOS_PER_MILLI;
  }

  private void set(long millis, long nowNanos) {
    anchorMillis = millis;
    anchorNanos = nowNanos;
    laggingMessages = 0;
  }

  /**
   * Detects a step of the wall clock or a suspension of the machine. Call it every few milliseconds
   * to tens of milliseconds.
   */
  public void poll(long nowNanos) {
    countSleep(nowNanos);
    if (certain) {
      wall.save(millis(nowNanos), aheadMillis, store.expiries().size() > 0);
    }
  }

  /** Advances the time by a suspension that no {@link #poll} has detected yet. */
  public void countSleep(long nowNanos) {
    long wallMillis = wall.millis(nowNanos);
    if (isSignificant(millis(nowNanos) - wallMillis - aheadMillis)) {
      long slept = wall.sleptMillis();
      if (isSignificant(slept - sleptMillis)) {
        set(millis(nowNanos) + slept - sleptMillis, nowNanos);
        sleptMillis = slept;
      }
      setOffset(millis(nowNanos) - wallMillis);
    }
  }

  /** As {@link ReadLease#offsetMillis}. */
  public long wallOffsetMillis(long nowNanos) {
    return ReadLease.offsetMillis(wall.millis(nowNanos), nowNanos);
  }

  private static boolean isSignificant(long differenceMillis) {
    return Math.abs(differenceMillis) >= WallClock.MIN_STEP_MILLIS;
  }

  /** This node has become the leader, so its time is the cluster time. */
  public void onBecameLeader(long nowNanos) {
    poll(nowNanos);
    certain = true;
  }

  /**
   * Synchronizes with the send time in a leader's message. Transit can make that time too early,
   * but never too late.
   */
  public void syncToLeader(long clusterMillis, long nowNanos) {
    long lagMillis = millis(nowNanos) - clusterMillis;
    boolean delayed = lagMillis > 0 && (certain || lagMillis < MAX_DELAY_MILLIS);
    certain = true;
    if (!delayed) {
      set(clusterMillis, nowNanos);
      return;
    }
    minLagMillis = laggingMessages == 0 ? lagMillis : Math.min(minLagMillis, lagMillis);
    laggingMessages++;
    if (laggingMessages == LAGGING_MESSAGES_TO_ADJUST) {
      set(millis(nowNanos) - minLagMillis, nowNanos);
    }
  }

  /** Adopts the time of a node that is certain of it, unless this node is certain itself. */
  public void syncIfUncertain(long clusterMillis, long nowNanos) {
    if (!certain) {
      syncToLeader(clusterMillis, nowNanos);
    }
  }

  /** Whether other nodes may adopt this clock's time. */
  public boolean isCertain() {
    return certain;
  }

  /**
   * When the cluster time was 0, on the monotonic clock. Other threads compute the time from this
   * value.
   */
  public long originNanos() {
    return anchorNanos - anchorMillis * NANOS_PER_MILLI;
  }
}
