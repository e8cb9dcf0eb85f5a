package io.quorate.core.quorum;

import io.quorate.core.data.Disk;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Revision;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.OutageHistory;

/**
 * Finds the times in which a leader cannot confirm a default write, and publishes them as the
 * store's {@link OutageHistory}.
 *
 * <p>A leader notices an outage only some time after it began. So the detector also collects
 * positive evidence, with one probe after another.
 */
public final class OutageDetector {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** A shorter pause, or lapse of the read lease, only delays the renewals. */
  private static final long MAX_DELAY_MILLIS = 500;

  /** A full disk with less space than this may refuse a renewal. */
  private static final long MIN_FREE_BYTES = 64 << 10;

  /**
   * Shows that writes were possible at its start, once the log is persisted through its position
   * and a quorum has replied to heartbeats that were sent since.
   */
  private record Probe(long startNanos, long startMillis, long position) {}

  private final NodeState state;
  private final ClusterClock clock;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final QuorumContact contact;
  private final long linkTimeoutMillis;
  private final OutageLog log;

  /** The cluster time of the previous poll, which also counts a suspension of the machine. */
  private long polledMillis;

  private Probe probe;

  /** The newest version when the latest interruption began. */
  private long interruptedVersion;

  public OutageDetector(
      NodeState state,
      ClusterClock clock,
      Followers followers,
      MinimumQuorum minimum,
      QuorumContact contact,
      long linkTimeoutNanos,
      long nowNanos) {
    this.state = state;
    this.clock = clock;
    this.followers = followers;
    this.minimum = minimum;
    this.contact = contact;
    this.linkTimeoutMillis = linkTimeoutNanos / NANOS_PER_MILLI;
    this.log = new OutageLog(state.epochState());
    this.polledMillis = clock.millis(nowNanos);
    this.probe = new Probe(nowNanos, polledMillis, state.disk().position());
  }

  /**
   * Call this before the leader's first read or write, and then at each tick in which it accepts
   * writes. A gap between two calls is an outage.
   */
  public void poll(long nowNanos) {
    long timeMillis = clock.millis(nowNanos);
    boolean paused = isLong(timeMillis - polledMillis);
    polledMillis = timeMillis;
    boolean persisted = state.disk().persisted() >= probe.position();
    boolean replied =
        followers.respondedSince(probe.startNanos(), JointConfig.NO_NODE)
            >= Math.max(writeQuorum(), minimum.readLeaseQuorum());
    long waitedMillis = timeMillis - probe.startMillis();
    boolean stalled =
        (!persisted && waitedMillis > linkTimeoutMillis)
            || (!replied && isLong(waitedMillis) && !contact.holdsReadLease(nowNanos));
    if (paused || stalled || isDiskFull() || lacksFollowers(nowNanos)) {
      if (!log.isOngoing()) {
        interruptedVersion = state.lastVersion();
      }
      log.recordOutage(new Revision(state.epochState().leadership().epoch(), state.lastVersion()));
    } else {
      if (log.isOngoing()) {
        log.endOutage(timeMillis);
      }
      if (persisted && replied) {
        log.recordWritable(Math.min(probe.startMillis(), timeMillis));
        probe = new Probe(nowNanos, timeMillis, state.disk().position());
      }
      if (state.store().expiries().anyDueWithGrace(timeMillis)) {
        followers.requestHeartbeats(nowNanos);
      }
    }
    state.store().setOutages(log.history());
  }

  private boolean isLong(long delayMillis) {
    return delayMillis > Math.min(MAX_DELAY_MILLIS, linkTimeoutMillis);
  }

  private boolean isDiskFull() {
    Disk disk = state.disk();
    return disk.isFull() && disk.freeBytes() < MIN_FREE_BYTES;
  }

  /** The followers that it takes to confirm a default write. */
  private int writeQuorum() {
    return Math.min(followers.size(), minimum.followersNeededFor(minimum.defaultQuorum()));
  }

  private boolean lacksFollowers(long nowNanos) {
    return followers.available(nowNanos) < writeQuorum()
        || (log.isOngoing() && !haveCaughtUp())
        || followers.connectedZones(nowNanos) < state.zoneSettings().writeZones();
  }

  /** A follower that returns, but lags or refuses the writes, does not end an outage. */
  private boolean haveCaughtUp() {
    return Math.min(followers.streaming(), followers.holding(interruptedVersion)) >= writeQuorum();
  }
}
