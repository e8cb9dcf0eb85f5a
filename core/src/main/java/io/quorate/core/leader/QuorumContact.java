package io.quorate.core.leader;

import io.quorate.core.message.LeaderHealth;
import io.quorate.core.state.LeaderLimits;
import org.jspecify.annotations.Nullable;

/**
 * What a leader concludes from the replies to its heartbeats: how long it may serve confirmed
 * reads, and whether it still reaches enough followers. Owned by {@link Leader}.
 */
final class QuorumContact {
  /**
   * A lease lasts at least this many round trips, so that a slow link or disk renews it in time.
   */
  private static final int ROUND_TRIPS_PER_LEASE = 4;

  private final LeaderSettings settings;
  private final LeaderLimits limits;
  private final AppendedWrites writes;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final long sinceNanos;

  QuorumContact(
      LeaderSettings settings,
      LeaderLimits limits,
      AppendedWrites writes,
      Followers followers,
      MinimumQuorum minimum,
      long nowNanos) {
    this.settings = settings;
    this.limits = limits;
    this.writes = writes;
    this.followers = followers;
    this.minimum = minimum;
    this.sinceNanos = nowNanos;
  }

  /** As {@link Leader#readableUntilNanos}. */
  long readableUntilNanos() {
    return followers.leaseUntilNanos(minimum.leaseQuorum());
  }

  /**
   * Whether enough voters other than {@code except} have replied to block every election at that
   * time.
   */
  boolean wasUnchallengedAt(long nanos, @Nullable FollowerProgress except) {
    return followers.respondedSince(nanos, except) >= minimum.leaseQuorum();
  }

  /** As {@link Leader#hasQuorumContact}. */
  boolean hasQuorumContact(long nowNanos) {
    return wasUnchallengedAt(nowNanos - settings.leaseNanos() + 1, null);
  }

  /**
   * The report for the next heartbeat to this follower. A leader that has long lacked its lease
   * quorum requests no lease, which would only keep the follower from electing another leader.
   */
  LeaderHealth health(FollowerProgress follower, long nowNanos) {
    boolean inContact = hasQuorumContact(nowNanos);
    boolean shortOfQuorum = isShortOfQuorum(nowNanos);
    long leaseNanos =
        shortOfQuorum && !inContact ? LeaderHealth.NO_LEASE_NANOS : leaseNanos(follower);
    return new LeaderHealth(leaseNanos, !writes.isServing() || !inContact, shortOfQuorum);
  }

  private long leaseNanos(FollowerProgress follower) {
    long wanted =
        Math.max(
            settings.availability().shortLeaseNanos(),
            ROUND_TRIPS_PER_LEASE * follower.roundTripNanos);
    return Math.min(wanted, settings.leaseNanos());
  }

  /**
   * Whether too few followers respond for this leader to serve writes with the default quorum. A
   * follower that responds counts even if its disk is full, since another leader could not use it
   * either.
   */
  private boolean isShortOfQuorum(long nowNanos) {
    long silenceNanos = limits.linkTimeoutNanos() + limits.heartbeatMaxNanos();
    int needed = Math.max(minimum.defaultQuorum(), minimum.enforced());
    if (!minimum.allowsServing()) {
      needed = Math.max(needed, minimum.commitQuorum());
    }
    return nowNanos - sinceNanos > silenceNanos
        && followers.responding(nowNanos, silenceNanos) < needed;
  }
}
