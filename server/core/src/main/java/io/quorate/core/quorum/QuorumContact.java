package io.quorate.core.quorum;

import io.quorate.core.data.JointConfig;
import io.quorate.core.handle.ContactHandle;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.replicate.LeaderStanding;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.ReadLease;

/**
 * What a leader concludes from the replies to its heartbeats: how long it may serve confirmed
 * reads, and whether it still reaches enough followers.
 */
public final class QuorumContact implements ContactHandle, LeaderStanding {
  /**
   * A read lease lasts at least this many round trips, so that a slow link or disk renews it in
   * time.
   */
  private static final int ROUND_TRIPS_PER_READ_LEASE = 4;

  private final LeaderSettings settings;
  private final LeaderLimits limits;
  private final ClusterClock clock;
  private final LeaderProgress progress;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final long sinceNanos;

  public QuorumContact(
      LeaderSettings settings,
      LeaderLimits limits,
      ClusterClock clock,
      LeaderProgress progress,
      Followers followers,
      MinimumQuorum minimum,
      long nowNanos) {
    this.settings = settings;
    this.limits = limits;
    this.clock = clock;
    this.progress = progress;
    this.followers = followers;
    this.minimum = minimum;
    this.sinceNanos = nowNanos;
  }

  /**
   * When the read lease expires (Ongaro's dissertation, section 6.4.1). Until then no other node
   * can win an election, so confirmed reads need no round trip. {@link Long#MAX_VALUE} if no read
   * lease is needed.
   */
  @Override
  public long readableUntilNanos() {
    return followers.readLeaseUntilNanos(minimum.readLeaseQuorum());
  }

  /** When the next read lease is due, see {@link Followers#readLeaseDueNanos}. */
  public long readLeaseDueNanos() {
    return followers.readLeaseDueNanos(minimum.readLeaseQuorum());
  }

  /** The read lease for readers, which also ends with a suspension that no tick has detected. */
  @Override
  public ReadLease readLease() {
    return new ReadLease(readableUntilNanos(), followers.wallOffsetMillis());
  }

  public boolean holdsReadLease(long nowNanos) {
    return nowNanos < readLease().endNanos(clock.wallOffsetMillis(nowNanos));
  }

  @Override
  public boolean wasUnchallengedAt(long nanos, int except) {
    return followers.respondedSince(nanos, except) >= minimum.readLeaseQuorum();
  }

  /**
   * Whether enough followers to block an election have responded within the longest read lease. The
   * current one may be shorter, and have expired.
   */
  @Override
  public boolean hasQuorumContact(long nowNanos) {
    return wasUnchallengedAt(nowNanos - settings.readLeaseNanos() + 1, JointConfig.NO_NODE);
  }

  /**
   * The report for the next heartbeat to this follower. A leader that has long lacked its read
   * lease quorum requests no read lease, which would only keep the follower from electing another
   * leader.
   */
  @Override
  public LeaderHealth health(long roundTripNanos, boolean couldLead, long nowNanos) {
    boolean inContact = hasQuorumContact(nowNanos);
    boolean shortOfQuorum = isShortOfQuorum(couldLead, nowNanos);
    long readLeaseNanos =
        shortOfQuorum && !inContact
            ? LeaderHealth.NO_READ_LEASE_NANOS
            : readLeaseNanos(roundTripNanos);
    return LeaderHealth.requesting(readLeaseNanos)
        .withStalled(!progress.isServing() || !inContact)
        .withShortOfQuorum(shortOfQuorum);
  }

  private long readLeaseNanos(long roundTripNanos) {
    long wanted =
        Math.max(
            settings.availability().shortReadLeaseNanos(),
            ROUND_TRIPS_PER_READ_LEASE * roundTripNanos);
    return Math.min(wanted, settings.readLeaseNanos());
  }

  /**
   * Whether too few followers respond for this leader to serve writes with the default quorum. A
   * follower whose disk has failed is no better than a silent one. But another leader could not use
   * it either, so that matters only if the other followers would suffice, and only to one that
   * could lead.
   */
  private boolean isShortOfQuorum(boolean receiverCouldLead, long nowNanos) {
    long silenceNanos = limits.linkTimeoutNanos() + limits.heartbeatMaxNanos();
    int needed = Math.max(minimum.defaultQuorum(), minimum.enforced());
    if (!minimum.allowsServing()) {
      needed = Math.max(needed, minimum.commitQuorum());
    }
    int responding = followers.responding(nowNanos, silenceNanos);
    int failed = followers.respondingWithFailedDisk(nowNanos, silenceNanos);
    if (receiverCouldLead && followers.size() - failed >= needed) {
      responding -= failed;
    }
    return nowNanos - sinceNanos > silenceNanos && responding < needed;
  }
}
