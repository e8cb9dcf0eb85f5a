package io.quorate.core.flow;

import io.quorate.core.health.FollowerHealth.Verdict;
import io.quorate.core.health.ProgressMeter;
import io.quorate.core.health.VersionAges;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import java.util.Arrays;
import java.util.List;

/**
 * Measures how much each follower can take without a long queue on its link: as many bytes as it
 * has acknowledged in the last two round trips and a part of a link timeout.
 *
 * <p>So a narrow link queues for about that part, while a distant but wide one takes more with each
 * round trip. The measure is in bytes, because a client can queue minutes of traffic before the
 * first of its writes is late. After idle time, a link keeps its {@link ProvenCapacity}.
 *
 * <p>Each mask has only voters that are not {@linkplain Verdict#LOST lost}: bit f is follower f.
 */
final class ReplicationPace {

  /** Each kind of write may always have this many bytes outstanding: 0.26 s at 2 Mbit/s. */
  private static final long ALLOWANCE_BYTES = 64 << 10;

  /** A link may queue writes for this part of a link timeout. */
  private static final int QUEUE_DIVISOR = 4;

  /** Smaller quorums fill a link only up to this part, which leaves the rest to default writes. */
  private static final int SHORT_QUEUE_DIVISOR = 8;

  /** A heartbeat that is delayed by this part of a link timeout has queued behind other traffic. */
  private static final int DELAY_DIVISOR = 64;

  private static final long NO_SESSION = -1;

  /** The writes that have a {@link PaceShare}, by their quorum compared with the default. */
  enum Quorums {
    SMALLER,
    LARGER
  }

  /** The versions that a follower has acknowledged. Those before a period no longer count. */
  private static final class Window {
    final VersionAges acknowledged = new VersionAges();
    final ProvenCapacity proven = new ProvenCapacity();
    long periodNanos;

    void restart(Backlog backlog, long base) {
      acknowledged.restartAt(base);
      proven.restartAt(backlog.last());
    }

    void tick(Backlog backlog, long base, long newPeriodNanos, long nowNanos) {
      periodNanos = newPeriodNanos;
      acknowledged.tick(base, periodNanos, nowNanos);
      proven.tick(backlog, base, periodNanos, nowNanos);
    }
  }

  private static final class Link {
    final Window full = new Window();
    final Window brief = new Window();

    /** The assigned versions. Old ones have passed the injected delay. */
    final VersionAges delayed = new VersionAges();

    /** The session that the windows describe. */
    long session = NO_SESSION;

    /** The round trip of a heartbeat that has not queued behind writes; 0 before the first. */
    long roundTripNanos;

    /** The shortest round trip of a heartbeat in this session. */
    long shortestRoundTripNanos = Long.MAX_VALUE;

    /** Whether the latest heartbeat has queued, so that the proven capacity may be in use. */
    boolean heartbeatQueued;

    long injectedDelayNanos;
    final DiskLatency disk = new DiskLatency();

    /** The follower's base at the last tick, and since when the link has waited for a later one. */
    long base;

    long waitingSinceNanos;

    /** The longest wait that is in progress, or has ended within the last period. */
    long gapNanos;

    long gapEndNanos;

    final BandwidthEstimate bandwidth = new BandwidthEstimate();
    final PaceShare smallerQuorums;
    final PaceShare largerQuorums;

    /** The follower's {@link ProgressMeter#deliveredBytes} that the shares include. */
    long sharedThroughBytes;

    Link(long allowanceBytes) {
      this.smallerQuorums = new PaceShare(allowanceBytes);
      this.largerQuorums = new PaceShare(allowanceBytes);
    }

    PaceShare share(Quorums quorums) {
      return quorums == Quorums.SMALLER ? smallerQuorums : largerQuorums;
    }
  }

  private final List<FollowerProgress> followers;
  private final Backlog backlog;
  private final long linkTimeoutNanos;
  private final long allowanceBytes;
  private final Link[] links;

  ReplicationPace(List<FollowerProgress> followers, Backlog backlog, LeaderLimits limits) {
    this.followers = followers;
    this.backlog = backlog;
    this.linkTimeoutNanos = limits.linkTimeoutNanos();
    this.allowanceBytes = Math.min(ALLOWANCE_BYTES, limits.windowBytes());
    this.links = new Link[followers.size()];
    Arrays.setAll(links, follower -> new Link(allowanceBytes));
  }

  /** So many bytes of one kind of write may be outstanding at any pace. */
  long allowanceBytes() {
    return allowanceBytes;
  }

  /** Sets the longest injected delay of a link. A write in that delay is in no queue. */
  void setInjectedDelay(int follower, long nanos) {
    links[follower].injectedDelayNanos = nanos;
  }

  /** A queue must not lengthen the round trip, or the longer one would allow a longer queue. */
  void onHeartbeatReply(FollowerProgress follower, long roundTripNanos) {
    Link link = links[follower.index()];
    boolean idle =
        !follower.isSentSnapshot() && link.brief.acknowledged.oldThrough() == backlog.last();
    if (idle || link.roundTripNanos == 0 || roundTripNanos < link.roundTripNanos) {
      link.roundTripNanos = roundTripNanos;
    }
    link.shortestRoundTripNanos = Math.min(link.shortestRoundTripNanos, roundTripNanos);
    link.heartbeatQueued =
        roundTripNanos - link.shortestRoundTripNanos > linkTimeoutNanos / DELAY_DIVISOR;
  }

  void tick(long nowNanos) {
    for (FollowerProgress follower : followers) {
      Link link = links[follower.index()];
      long base = follower.base();
      if (link.session != follower.session()) {
        // What a follower already had, or gets in a snapshot, says nothing about its pace.
        link.full.restart(backlog, base);
        link.brief.restart(backlog, base);
        link.bandwidth.restart();
        link.shortestRoundTripNanos = Long.MAX_VALUE;
        link.waitingSinceNanos = nowNanos;
        link.session = follower.isProbing() ? NO_SESSION : follower.session();
      }
      link.disk.tick(follower, backlog, nowNanos);
      long distanceNanos =
          Math.max(
              link.roundTripNanos + link.injectedDelayNanos,
              Math.min(link.disk.nanos(), linkTimeoutNanos));
      link.full.tick(backlog, base, 2 * distanceNanos + linkTimeoutNanos / QUEUE_DIVISOR, nowNanos);
      link.brief.tick(
          backlog, base, 2 * distanceNanos + linkTimeoutNanos / SHORT_QUEUE_DIVISOR, nowNanos);
      link.delayed.tick(backlog.last(), link.injectedDelayNanos, nowNanos);
      measureGap(link, base, nowNanos);
      link.bandwidth.tick(
          backlog,
          base,
          link.waitingSinceNanos,
          link.roundTripNanos,
          link.full.periodNanos,
          nowNanos);
      creditShares(link, follower);
    }
  }

  private void measureGap(Link link, long base, long nowNanos) {
    long waitedNanos = nowNanos - link.waitingSinceNanos;
    if (base != link.base) {
      link.base = base;
      // A short wait must not hide the long one for a batch that is still in the window.
      if (waitedNanos >= link.gapNanos || nowNanos - link.gapEndNanos > link.full.periodNanos) {
        link.gapNanos = waitedNanos;
        link.gapEndNanos = nowNanos;
      }
      link.waitingSinceNanos = nowNanos;
    } else if (base >= backlog.last()) {
      link.waitingSinceNanos = nowNanos;
    } else {
      link.gapNanos = Math.max(link.gapNanos, waitedNanos);
    }
  }

  private void creditShares(Link link, FollowerProgress follower) {
    long newBytes = follower.health().meter().deliveredBytes() - link.sharedThroughBytes;
    link.sharedThroughBytes += newBytes;
    if (follower.verdict() == Verdict.LOST || link.base >= backlog.last()) {
      link.smallerQuorums.reset();
      link.largerQuorums.reset();
    } else if (newBytes > 0) {
      link.smallerQuorums.onDelivered(newBytes);
      link.largerQuorums.onDelivered(newBytes);
    }
  }

  /** Charges a write to its share of every follower's pace. */
  void chargeShare(Quorums quorums, long bytes) {
    for (Link link : links) {
      link.share(quorums).charge(bytes);
    }
  }

  /** The followers to which no version through this one is still on its way. */
  long holdingMask(long version) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      mask |= setsPace(i) && followers.get(i).base() >= version ? 1L << i : 0;
    }
    return mask;
  }

  /** The followers whose links can take this many more bytes. */
  long withCapacityMask(long bytes) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      mask |=
          setsPace(i) && canTake(i, links[i].full, links[i].bandwidth.capacityBytes(), bytes)
              ? 1L << i
              : 0;
    }
    return mask;
  }

  /** The followers whose links can take this many more bytes with a smaller quorum. */
  long withShortQueueMask(long bytes) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      mask |= setsPace(i) && canTake(i, links[i].brief, 0, bytes) ? 1L << i : 0;
    }
    return mask;
  }

  /** The followers of whose pace these quorums have not used up their share. */
  long withShareLeftMask(Quorums quorums) {
    long mask = 0;
    for (int i = 0; i < links.length; i++) {
      mask |= setsPace(i) && links[i].share(quorums).isLeft() ? 1L << i : 0;
    }
    return mask;
  }

  private boolean setsPace(int index) {
    FollowerProgress follower = followers.get(index);
    return follower.isVoter() && follower.verdict() != Verdict.LOST;
  }

  private boolean canTake(int index, Window window, long estimatedBytes, long bytes) {
    FollowerProgress follower = followers.get(index);
    Link link = links[index];
    long base = follower.base();
    long sent = link.injectedDelayNanos == 0 ? backlog.last() : link.delayed.oldThrough();
    if (base >= sent) {
      return true;
    }
    // One reply covers a whole batch, so the first batch of the period began up to a gap earlier.
    double inPeriod = (double) window.periodNanos / (window.periodNanos + link.gapNanos);
    long recentBytes =
        (long) (inPeriod * backlog.bytesBetween(window.acknowledged.oldThrough(), base));
    long provenBytes = link.heartbeatQueued ? 0 : window.proven.bytes();
    long capacityBytes = Math.max(recentBytes, Math.max(estimatedBytes, provenBytes));
    return link.session == follower.session()
        && backlog.bytesBetween(base, sent) + bytes <= capacityBytes;
  }
}
