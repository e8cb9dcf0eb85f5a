package io.quorate.core.replicate;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.handle.FollowersHandle;
import io.quorate.core.health.FollowerHealth.Verdict;
import io.quorate.core.health.LagDetector;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLease;
import io.quorate.core.state.ServingState;
import io.quorate.core.state.WallClock;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.Regression;
import io.quorate.core.view.ZoneStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The progress of all of a leader's followers, and the quorum queries over it. In a mask, bit f is
 * follower f, and only voters have one. Each mask has its own question:
 *
 * <ul>
 *   <li>{@link #connectedMask}: can the leader reach the follower?
 *   <li>{@link #worthWaitingForMask}: can a write with a given timeout wait for the follower?
 *   <li>{@link #keepingUpMask}: would the follower acknowledge a new write soon?
 *   <li>{@link #streamingMask}: is the follower sent each new write at once?
 * </ul>
 */
public final class Followers implements FollowersHandle {

  /** For {@link #worthWaitingForMask}, to get all followers that make progress. */
  public static final long NO_TIMEOUT = Long.MAX_VALUE;

  /**
   * How far a voter that has entered the epoch has come.
   *
   * @param through it has acknowledged all versions through this one
   * @param initialRevision its newest revision in its first reply; null if it had lost data
   */
  public record Position(int follower, long through, @Nullable Revision initialRevision) {}

  private final List<FollowerProgress> all;

  /** The followers that count in election and write quorums. */
  private final List<FollowerProgress> voters;

  /**
   * How many outgoing voters must store a membership change so that no candidate with the old
   * membership can win; 0 if nothing has changed.
   */
  private final int membershipQuorum;

  private final NodeState state;
  private final Zones zones;
  private final LagDetector lag;
  private final long linkTimeoutNanos;

  /** The minimum write quorum unless the cluster has a policy. */
  private final int initialMinimum;

  /** The wall clock's offset by which read leases are measured, see {@link ReadLease}. */
  private long wallOffsetMillis;

  /**
   * @param zone the leader's zone; empty if it has none
   */
  public Followers(
      List<FollowerProgress> all,
      NodeState state,
      String zone,
      LeaderSettings settings,
      long linkTimeoutNanos) {
    this.all = List.copyOf(all);
    this.state = state;
    this.zones = new Zones(state, all, zone);
    this.lag = new LagDetector(state, linkTimeoutNanos);
    this.initialMinimum = settings.initialMinimum();
    this.membershipQuorum = settings.membershipQuorum(state.membership());
    this.voters = all.stream().filter(follower -> follower.voter).toList();
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  public Zones zones() {
    return zones;
  }

  LagDetector lag() {
    return lag;
  }

  private long lastVersion() {
    return state.history().backlog().last();
  }

  public List<FollowerProgress> all() {
    return all;
  }

  FollowerProgress get(int follower) {
    return all.get(follower);
  }

  /** The number of followers that are voters. */
  @Override
  public int size() {
    return voters.size();
  }

  /**
   * Another follower with this process's data directory, or null. One node under two names must
   * count once.
   */
  @Nullable FollowerProgress aliasOf(FollowerProgress follower, ProcessIdentity process) {
    for (FollowerProgress other : all) {
      if (other != follower && other.sharesDataWith(process)) {
        return other;
      }
    }
    return null;
  }

  /** All followers have acknowledged all versions through this one. */
  public long minAcknowledged() {
    long min = lastVersion();
    for (FollowerProgress follower : all) {
      if (!follower.leaving) {
        min = Math.min(min, follower.acknowledged.through());
      }
    }
    return min;
  }

  /**
   * Whether a snapshot in progress needs the tombstone with this version. Without it, the follower
   * would keep the key, or drop it before it has the delete.
   */
  public boolean isNeededBySnapshot(long version) {
    for (FollowerProgress follower : all) {
      if (follower.snapshotNeedsTombstone(version)) {
        return true;
      }
    }
    return false;
  }

  /** The voters that have entered the epoch and acknowledged this version: bit f is follower f. */
  public long ackMaskOf(long version) {
    long holders = 0;
    for (FollowerProgress follower : voters) {
      boolean holds = follower.entered && follower.acknowledged.contains(version);
      holders |= holds ? 1L << follower.index : 0;
    }
    return holders;
  }

  /** The position of each voter that has entered the epoch. */
  public List<Position> positions() {
    return voters.stream()
        .filter(voter -> voter.entered)
        .map(
            voter -> new Position(voter.index, voter.acknowledged.through(), voter.initialRevision))
        .toList();
  }

  /** How many voters have entered the leader's epoch. */
  public int entered() {
    return count(follower -> follower.entered);
  }

  /** Whether no candidate with an older membership can win an election. */
  public boolean isMembershipCommitted() {
    return membershipHolders() >= membershipQuorum;
  }

  private int membershipHolders() {
    return (int)
        all.stream()
            .filter(follower -> follower.outgoingVoter && follower.storedMembership)
            .count();
  }

  /**
   * Until when at least {@code count} voters have given a read lease: {@link Long#MIN_VALUE} if
   * fewer have given one, and {@link Long#MAX_VALUE} if the count is 0.
   */
  public long readLeaseUntilNanos(int count) {
    return reachedByVoters(count, voter -> voter.heartbeats.readLeaseUntilNanos(wallOffsetMillis));
  }

  /**
   * As {@link #readLeaseUntilNanos}, but no voter's renewal is due before the end of its snapshot.
   * A refilled follower acknowledges writes from then on, and gives its first read lease only with
   * the next heartbeat.
   */
  public long readLeaseDueNanos(int count) {
    return reachedByVoters(
        count,
        voter ->
            Math.max(
                voter.heartbeats.readLeaseUntilNanos(wallOffsetMillis), voter.snapshotEndNanos));
  }

  /** The latest time that {@code count} voters reach. */
  private long reachedByVoters(int count, ToLongFunction<FollowerProgress> endNanos) {
    if (count == 0) {
      return Long.MAX_VALUE;
    }
    long[] ends = new long[voters.size()];
    Arrays.setAll(ends, voter -> endNanos.applyAsLong(voters.get(voter)));
    Arrays.sort(ends);
    return ends[ends.length - count];
  }

  public long wallOffsetMillis() {
    return wallOffsetMillis;
  }

  /** Sets the wall clock's offset, and renews the read leases that a step of it has ended. */
  public void setWallOffset(long offsetMillis, long nowNanos) {
    if (Math.abs(offsetMillis - wallOffsetMillis) >= WallClock.MIN_STEP_MILLIS) {
      requestHeartbeats(nowNanos);
    }
    wallOffsetMillis = offsetMillis;
  }

  /** How many voters have stored this policy or a newer one. */
  public int storing(QuorumPolicy policy) {
    return count(follower -> !policy.isNewerThan(follower.storedPolicy));
  }

  /** How many voters have entered the epoch and acknowledged all versions through this one. */
  public int holding(long version) {
    return count(follower -> follower.entered && follower.acknowledged.through() >= version);
  }

  /** How many voters have sent any reply within this time. */
  public int responding(long nowNanos, long withinNanos) {
    return count(
        follower ->
            follower.heartbeats.contacted && !follower.heartbeats.isSilent(nowNanos, withinNanos));
  }

  /** How many of the {@link #responding} voters are lost because of their own disks. */
  public int respondingWithFailedDisk(long nowNanos, long withinNanos) {
    return count(
        follower ->
            follower.health.hasFailingDisk()
                && follower.verdict() == Verdict.LOST
                && !follower.heartbeats.isSilent(nowNanos, withinNanos));
  }

  private int count(Predicate<FollowerProgress> condition) {
    int count = 0;
    for (FollowerProgress follower : voters) {
      count += condition.test(follower) ? 1 : 0;
    }
    return count;
  }

  /** Sets the round trip of each follower, by index, from which its first read lease is derived. */
  public void assumeRoundTrips(IntToLongFunction nanos) {
    all.forEach(follower -> follower.heartbeats.roundTripNanos = nanos.applyAsLong(follower.index));
  }

  /** Makes the next heartbeat to each connected follower due at once. */
  public void requestHeartbeats(long nowNanos) {
    for (FollowerProgress follower : all) {
      if (follower.state != FollowerState.PROBING) {
        follower.heartbeats.nextNanos = nowNanos;
      }
    }
  }

  /**
   * Whether the follower has replied, with its data intact, to a heartbeat sent at this time or
   * later.
   */
  public boolean hasRespondedSince(int follower, long sinceNanos) {
    return get(follower).heartbeats.hasRespondedSince(sinceNanos);
  }

  /** Whether a connected follower has this process's data directory. */
  public boolean includesDataOf(ProcessIdentity process, long nowNanos) {
    return all.stream()
        .anyMatch(follower -> isConnected(follower, nowNanos) && follower.sharesDataWith(process));
  }

  /**
   * How many voters other than {@code except} have replied to a heartbeat sent at this time or
   * later.
   */
  public int respondedSince(long sinceNanos, int except) {
    return count(
        follower -> follower.index != except && hasRespondedSince(follower.index, sinceNanos));
  }

  /** How many voters get each write as soon as it is appended, and do not lag. */
  public int streaming() {
    return count(follower -> follower.state == FollowerState.STREAMING);
  }

  /** The voters that get each write as soon as it is appended, and do not lag. */
  public long streamingMask() {
    return mask(follower -> follower.state == FollowerState.STREAMING);
  }

  /** The voters that are streaming or catching up, and have not fallen silent. */
  @Override
  public long connectedMask(long nowNanos) {
    return mask(follower -> isConnected(follower, nowNanos));
  }

  /**
   * The voters that are not {@linkplain Verdict#LOST lost}, and not known to be too far behind for
   * a new write with this timeout.
   */
  public long worthWaitingForMask(long timeoutNanos, long nowNanos) {
    long mask = 0;
    for (int i = 0; i < voters.size(); i++) {
      FollowerProgress voter = voters.get(i);
      if (voter.verdict() != Verdict.LOST
          && isConnected(voter, nowNanos)
          && voter.health.mayCatchUpWithin(timeoutNanos)) {
        mask |= 1L << voter.index;
      }
    }
    return mask;
  }

  /** The voters that {@linkplain Verdict#KEEPS_UP keep up}, and have not fallen silent. */
  public long keepingUpMask(long nowNanos) {
    return mask(
        follower -> follower.verdict() == Verdict.KEEPS_UP && isConnected(follower, nowNanos));
  }

  /**
   * The voters that have replied to a heartbeat sent at this time or later, and have {@linkplain
   * FollowerProgress#reached reached} this version.
   */
  public long reachedMask(long version, long sinceNanos) {
    return mask(
        follower -> hasRespondedSince(follower.index, sinceNanos) && follower.reached() >= version);
  }

  /** Whether the followers have had more than a link timeout to acknowledge this version. */
  public boolean isOld(long version) {
    return lag.isOld(version);
  }

  @Override
  public long voterMask() {
    return mask(follower -> true);
  }

  private long mask(Predicate<FollowerProgress> condition) {
    long mask = 0;
    for (FollowerProgress follower : voters) {
      mask |= condition.test(follower) ? 1L << follower.index : 0;
    }
    return mask;
  }

  public ZoneStatus zoneStatus(long nowNanos) {
    return zones.status(keepingUpMask(nowNanos));
  }

  /** How many voters the {@link #connectedMask} has. */
  public int connected(long nowNanos) {
    int connected = 0;
    for (int i = 0; i < voters.size(); i++) {
      connected += isConnected(voters.get(i), nowNanos) ? 1 : 0;
    }
    return connected;
  }

  /**
   * Whether this quorum may depend on voters that seem silent but have not been disconnected, as
   * after a pause of the leader itself.
   */
  public boolean isQuorumInDoubt(int quorum, long nowNanos) {
    int connected = connected(nowNanos);
    return connected < Math.min(quorum, size())
        && connected < count(FollowerProgress::canAcknowledge);
  }

  /** The leader has not run for this long, which is no reason to disconnect a follower. */
  public void onPaused(long pausedNanos) {
    all.forEach(follower -> follower.heartbeats.pausedNanos += pausedNanos);
    lag.onPaused(pausedNanos);
  }

  /** The follower reports that it is receiving a large request. */
  public void onTransferProgress(int follower, long nowNanos) {
    get(follower).heartbeats.recordContact(nowNanos);
    get(follower).health.meter().onTransferProgress();
  }

  boolean isConnected(FollowerProgress follower, long nowNanos) {
    return follower.canAcknowledge() && !follower.heartbeats.isSilent(nowNanos, linkTimeoutNanos);
  }

  public ServingState awaitingMembership() {
    return new ServingState.AwaitingMembership(membershipHolders(), membershipQuorum);
  }

  /** Views of the voters and the learner. */
  @Override
  public List<FollowerView> views(long nowNanos) {
    List<FollowerView> views = new ArrayList<>();
    for (FollowerProgress follower : all) {
      if (follower.leaving) {
        break; // leaving followers come last
      }
      long through = follower.acknowledged.through();
      views.add(
          new FollowerView(
              follower.state,
              isConnected(follower, nowNanos),
              through,
              lastVersion() - through,
              follower.state == FollowerState.PROBING ? 0 : follower.inFlight(),
              follower.heartbeats.contacted ? follower.heartbeats.lastContactNanos : null,
              follower.problem,
              follower.verdict() != Verdict.LOST,
              !follower.voter));
    }
    return views;
  }

  @Override
  public boolean isConnected(int follower, long nowNanos) {
    return isConnected(get(follower), nowNanos);
  }

  /** Whether the follower gets each write as soon as it is appended, and does not lag. */
  @Override
  public boolean isStreaming(int follower, long nowNanos) {
    return get(follower).state == FollowerState.STREAMING && isConnected(follower, nowNanos);
  }

  /** The latest finding that the follower has lost acknowledged writes; null if there is none. */
  @Override
  public @Nullable Regression regression(int follower) {
    return get(follower).regression;
  }

  /** Whether the follower has reported a full disk, though it may still be streaming. */
  public boolean isDiskFull(int follower) {
    return get(follower).health.isDiskFull();
  }

  /** Whether the follower is connected and has acknowledged every write. */
  public boolean isCaughtUp(int follower, long nowNanos) {
    FollowerProgress progress = get(follower);
    return progress.entered
        && progress.acknowledged.through() >= lastVersion()
        && isConnected(follower, nowNanos);
  }

  /** Whether this follower's current process has acknowledged the version. */
  @Override
  public boolean hasAcknowledged(int follower, long version) {
    return get(follower).acknowledged.contains(version);
  }

  /** The number of followers, including the learner and those that are being removed. */
  public int sizeWithLeaving() {
    return all.size();
  }

  /** The number of followers, including the learner. */
  @Override
  public int sizeWithLearner() {
    return (int) all.stream().filter(follower -> !follower.leaving).count();
  }

  /**
   * How many more nodes, this one included, may fail before the rest can no longer elect a leader;
   * negative if they already cannot.
   */
  public int spareVoters(long nowNanos) {
    return spareVoters(nowNanos, JointConfig.NO_NODE);
  }

  /**
   * As {@link #spareVoters(long)}, after removing a follower; {@link JointConfig#NO_NODE} removes
   * none.
   */
  public int spareVoters(long nowNanos, int without) {
    int available = 1;
    int voterCount = 0;
    for (FollowerProgress follower : all) {
      if (follower.voter && follower.index != without) {
        voterCount++;
        available += canVote(follower, nowNanos) ? 1 : 0;
      }
    }
    return available - ElectionQuorum.needed(voterCount, state.policy().minimumOr(initialMinimum));
  }

  /** How many voters could vote in time. That includes those that lag only because of a link. */
  public int ableToVote(long nowNanos) {
    return ableToVote(follower -> true, nowNanos);
  }

  /** As {@link #ableToVote(long)}, among these followers. */
  public int ableToVote(IntPredicate among, long nowNanos) {
    return count(follower -> among.test(follower.index) && canVote(follower, nowNanos));
  }

  private boolean canVote(FollowerProgress follower, long nowNanos) {
    return follower.entered
        && isConnected(follower, nowNanos)
        && follower.health.diskSpeed() != DiskSpeed.STALLING;
  }

  /**
   * The time until a heartbeat is due; 0 unless all followers stream and have replied to the last.
   */
  public long nanosUntilHeartbeat(long nowNanos) {
    long nanos = Long.MAX_VALUE;
    for (FollowerProgress follower : all()) {
      if (follower.state != FollowerState.STREAMING || follower.heartbeats.inFlight) {
        return 0;
      }
      nanos = Math.min(nanos, follower.heartbeats.nextNanos - nowNanos);
    }
    return nanos;
  }
}
