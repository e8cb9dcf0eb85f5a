package io.quorate.core.quorum;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Revision;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.OutageHistory;
import org.jspecify.annotations.Nullable;

/**
 * Finds the times in which a leader cannot confirm a default write soon, and publishes them as the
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
   * and a quorum has replied to heartbeats that were sent since, and has reached its version.
   */
  private record Probe(long startNanos, long startMillis, long position, long version) {}

  private final NodeState state;
  private final ClusterClock clock;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final DefaultQuorum defaultQuorum;
  private final QuorumContact contact;
  private final long linkTimeoutMillis;
  private final OutageLog log;

  /** The cluster time of the previous poll, which also counts a suspension of the machine. */
  private long polledMillis;

  /** The probe that waits for the log and for replies. */
  private Probe probe;

  /**
   * An earlier probe that still waits for the followers to reach its version. That can take
   * seconds, in which later probes must go on finding other outages. Invariant: null during an
   * outage.
   */
  private @Nullable Probe replicating;

  /** The newest version when the latest interruption began. */
  private long interruptedVersion;

  public OutageDetector(
      NodeState state,
      ClusterClock clock,
      Followers followers,
      MinimumQuorum minimum,
      DefaultQuorum defaultQuorum,
      QuorumContact contact,
      long linkTimeoutNanos,
      long nowNanos) {
    this.state = state;
    this.clock = clock;
    this.followers = followers;
    this.minimum = minimum;
    this.defaultQuorum = defaultQuorum;
    this.contact = contact;
    this.linkTimeoutMillis = linkTimeoutNanos / NANOS_PER_MILLI;
    this.log = new OutageLog(state.epochState());
    this.polledMillis = clock.millis(nowNanos);
    this.probe = newProbe(nowNanos);
  }

  private Probe newProbe(long nowNanos) {
    return new Probe(nowNanos, polledMillis, state.disk().position(), state.lastVersion());
  }

  /**
   * Call this before the leader's first read or write, and then at each tick in which it accepts
   * writes. A gap between two calls is an outage.
   */
  public void poll(long nowNanos) {
    long timeMillis = clock.millis(nowNanos);
    boolean paused = isLong(timeMillis - polledMillis);
    polledMillis = timeMillis;
    boolean persisted = state.disk().persisted() >= probe.position() && !isLogPaused();
    boolean replied =
        followers.respondedSince(probe.startNanos(), JointConfig.NO_NODE)
            >= Math.max(defaultQuorum.followersNeeded(), minimum.readLeaseQuorum());
    long waitedMillis = timeMillis - probe.startMillis();
    boolean stalled =
        (!persisted && waitedMillis > linkTimeoutMillis)
            || (!replied && isLong(waitedMillis) && !contact.holdsReadLease(nowNanos));
    if (paused || stalled || isDiskFull() || lacksFollowers(nowNanos)) {
      if (!log.isOngoing()) {
        interruptedVersion = state.lastVersion();
      }
      replicating = null;
      log.recordOutage(new Revision(state.epochState().leadership().epoch(), state.lastVersion()));
    } else {
      if (log.isOngoing()) {
        Invariants.check(replicating == null, "no probe outlasts an outage");
        log.endOutage(timeMillis);
      }
      if (persisted && replied) {
        if (replicating == null || isReplicated(probe)) {
          replicating = probe;
        }
        probe = newProbe(nowNanos);
      }
      if (replicating != null && isReplicated(replicating)) {
        log.recordWritable(Math.min(replicating.startMillis(), timeMillis));
        replicating = null;
      }
      if (state.store().expiries().anyDueWithGrace(timeMillis)) {
        followers.requestHeartbeats(nowNanos);
      }
    }
    state.store().setOutages(log.history());
  }

  /**
   * Replies to heartbeats alone prove nothing, because a follower may have begun to lag. A value
   * whose time to live ended before the lag was noticed would be deleted, although nobody could
   * renew it.
   */
  private boolean isReplicated(Probe earlier) {
    return defaultQuorum.isMetBy(followers.reachedMask(earlier.version(), earlier.startNanos()));
  }

  private boolean isLong(long delayMillis) {
    return delayMillis > Math.min(MAX_DELAY_MILLIS, linkTimeoutMillis);
  }

  private boolean isDiskFull() {
    Disk disk = state.disk();
    return disk.isFull() && disk.freeBytes() < MIN_FREE_BYTES;
  }

  /** Whether the log takes no write although it has nothing to persist, as during a snapshot. */
  private boolean isLogPaused() {
    Disk disk = state.disk();
    return disk.freeBytes() <= 0 && disk.persisted() >= disk.position();
  }

  private boolean lacksFollowers(long nowNanos) {
    return !defaultQuorum.readiness(nowNanos).isReady() || (log.isOngoing() && !haveCaughtUp());
  }

  /**
   * A follower that returns, but is behind or refuses the writes, does not end an outage. Otherwise
   * each of its attempts would use up one of a value's extensions.
   */
  private boolean haveCaughtUp() {
    return Math.min(followers.streaming(), followers.holding(interruptedVersion))
        >= defaultQuorum.followersNeeded();
  }
}
