package io.quorate.core.replicate;

import io.quorate.core.state.Backlog;
import io.quorate.core.view.FollowerState;
import java.util.Arrays;
import java.util.List;

/**
 * Measures how much each follower can take without a long queue on its link: as many bytes as it
 * has acknowledged in the last two round trips and an eighth of a link timeout.
 *
 * <p>So a narrow link queues for about that eighth, while a distant but wide one takes more with
 * each round trip. The measure is in bytes, because a client can queue minutes of traffic before
 * the first of its writes is late.
 */
public final class ReplicationPace {

  /** A link may queue writes for this part of a link timeout. */
  private static final int QUEUE_DIVISOR = 8;

  /** Ages are sampled at ticks, so a write may be older by this part of a link timeout. */
  private static final int AGE_ERROR_DIVISOR = 64;

  private static final long NO_SESSION = -1;

  private static final class Link {
    /** The versions that the follower has acknowledged. Old ones no longer count for its pace. */
    final VersionAges acknowledged = new VersionAges();

    /** The assigned versions. Old ones have passed the injected delay. */
    final VersionAges delayed = new VersionAges();

    /** The session that {@link #acknowledged} describes. */
    long session = NO_SESSION;

    /** The round trip of a heartbeat that has not queued behind writes; 0 before the first. */
    long roundTripNanos;

    long injectedDelayNanos;
    final DiskLatency disk = new DiskLatency();
  }

  private final List<FollowerProgress> followers;
  private final Backlog backlog;
  private final long linkTimeoutNanos;
  private final Link[] links;
  private final VersionAges assigned = new VersionAges();

  ReplicationPace(List<FollowerProgress> followers, Backlog backlog, long linkTimeoutNanos) {
    this.followers = followers;
    this.backlog = backlog;
    this.linkTimeoutNanos = linkTimeoutNanos;
    this.links = new Link[followers.size()];
    Arrays.setAll(links, follower -> new Link());
  }

  /** Sets the longest injected delay of a link. A write in that delay is in no queue. */
  public void setInjectedDelay(int follower, long nanos) {
    links[follower].injectedDelayNanos = nanos;
  }

  /** A queue must not lengthen the round trip, or the longer one would allow a longer queue. */
  void onHeartbeatReply(FollowerProgress follower, long roundTripNanos) {
    Link link = links[follower.index];
    boolean idle = follower.snapshot == null && link.acknowledged.oldThrough() == backlog.last();
    if (idle || link.roundTripNanos == 0 || roundTripNanos < link.roundTripNanos) {
      link.roundTripNanos = roundTripNanos;
    }
  }

  void tick(long nowNanos) {
    assigned.tick(backlog.last(), linkTimeoutNanos, nowNanos);
    for (FollowerProgress follower : followers) {
      Link link = links[follower.index];
      if (link.session != follower.session) {
        // What a follower already had, or gets in a snapshot, says nothing about its pace.
        link.acknowledged.restartAt(follower.base());
        link.session = follower.state == FollowerState.PROBING ? NO_SESSION : follower.session;
      }
      link.disk.tick(follower, backlog, nowNanos);
      long distanceNanos =
          Math.max(
              link.roundTripNanos + link.injectedDelayNanos,
              Math.min(link.disk.nanos(), linkTimeoutNanos));
      long periodNanos = 2 * distanceNanos + linkTimeoutNanos / QUEUE_DIVISOR;
      link.acknowledged.tick(follower.base(), periodNanos, nowNanos);
      link.delayed.tick(backlog.last(), link.injectedDelayNanos, nowNanos);
    }
  }

  /** The voters that {@linkplain FollowerHealth#COUNTS count}: bit f is follower f. */
  public long countingMask() {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      mask |= counts(followers.get(i)) ? 1L << i : 0;
    }
    return mask;
  }

  /** The counting voters that have all versions through this one, or can take this many bytes. */
  public long withCapacityMask(long version, long bytes) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      FollowerProgress follower = followers.get(i);
      if (counts(follower) && (follower.base() >= version || canTake(follower, bytes))) {
        mask |= 1L << i;
      }
    }
    return mask;
  }

  /** The counting voters that lack no write of this age, which is below a link timeout. */
  public long fasterThanMask(long ageNanos, long nowNanos) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      FollowerProgress follower = followers.get(i);
      long behindNanos = assigned.ageNanos(follower.base() + 1, linkTimeoutNanos, nowNanos);
      if (counts(follower) && behindNanos + linkTimeoutNanos / AGE_ERROR_DIVISOR < ageNanos) {
        mask |= 1L << i;
      }
    }
    return mask;
  }

  private static boolean counts(FollowerProgress follower) {
    return follower.voter && follower.health() == FollowerHealth.COUNTS;
  }

  private boolean canTake(FollowerProgress follower, long bytes) {
    Link link = links[follower.index];
    long base = follower.base();
    long sent = link.injectedDelayNanos == 0 ? backlog.last() : link.delayed.oldThrough();
    if (base >= sent) {
      return true;
    }
    long recentBytes = backlog.bytesBetween(link.acknowledged.oldThrough(), base);
    return link.session == follower.session
        && backlog.bytesBetween(base, sent) + bytes <= recentBytes;
  }
}
