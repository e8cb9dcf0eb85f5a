package io.quorate.core.leader;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Outbox;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.replicate.LeadershipClaim;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import java.util.List;

/** Creates the leaders of one node, from the parts that outlast a leadership. */
public record LeaderFactory(
    NodeState state,
    String zone,
    LeaderLimits limits,
    ClusterClock clock,
    PendingResponses responses,
    Outbox outbox,
    RequestNumbers numbers,
    LeaderObserver observer) {

  /**
   * A leader without disks. It starts empty, and must poll its followers before it claims an epoch.
   *
   * @param process this node's process
   * @param names one for each follower, at most {@link Followers#MAX}
   * @param leadershipId random
   * @param startQuorum how many followers must have responded before the claim, if there are any
   * @param initialMinimum the minimum write quorum
   */
  public Leader inMemory(
      ProcessIdentity process,
      List<String> names,
      long leadershipId,
      int startQuorum,
      int initialMinimum,
      long nowNanos) {
    LeaderSettings settings = LeaderSettings.inMemory(process, initialMinimum);
    List<FollowerProgress> progress = FollowerProgress.of(names, limits);
    var claim = new LeadershipClaim(progress, leadershipId, startQuorum);
    return begin(followers(progress, settings), claim, settings, nowNanos);
  }

  /**
   * A leader that has won an election, and whose state has entered the new epoch.
   *
   * @param members the membership of that epoch
   */
  public Leader elected(Membership members, LeaderSettings settings, long nowNanos) {
    Followers followers = followers(FollowerProgress.of(members, limits), settings);
    var claim = new LeadershipClaim(state.epochState().leadership());
    Leader leader = begin(followers, claim, settings, nowNanos);
    leader.replicator().heartbeatAll(nowNanos);
    return leader;
  }

  private Leader begin(
      Followers followers, LeadershipClaim claim, LeaderSettings settings, long nowNanos) {
    var leader = new Leader(this, followers, claim, settings, nowNanos);
    observer.onBegun(leader);
    return leader;
  }

  private Followers followers(List<FollowerProgress> progress, LeaderSettings settings) {
    return new Followers(progress, state, zone, settings, limits.linkTimeoutNanos());
  }
}
