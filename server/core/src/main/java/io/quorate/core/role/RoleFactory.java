package io.quorate.core.role;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.election.Election;
import io.quorate.core.election.ElectionSettings;
import io.quorate.core.follower.Follower;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.LeaderFactory;
import io.quorate.core.leader.LeaderObserver;
import io.quorate.core.message.Outbox;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.view.ElectionCause;

/** Creates a node's leader or election, and opens the links for it. */
public final class RoleFactory {

  private final NodeSettings settings;
  private final NodeState state;
  private final Follower follower;
  private final PersistenceWaits persistence;
  private final DiskMonitor disk;
  private final Outbox outbox;
  private final ClusterClock clock;
  private final LeaderFactory leaders;
  private final RequestNumbers numbers = new RequestNumbers();

  public RoleFactory(
      NodeSettings settings,
      NodeState state,
      Follower follower,
      PersistenceWaits persistence,
      DiskMonitor disk,
      Outbox outbox,
      ClusterClock clock,
      PendingResponses responses,
      LeaderObserver observer) {
    this.settings = settings;
    this.state = state;
    this.follower = follower;
    this.persistence = persistence;
    this.disk = disk;
    this.outbox = outbox;
    this.clock = clock;
    this.leaders =
        new LeaderFactory(
            state, settings.zone(), settings.limits(), clock, responses, outbox, numbers, observer);
  }

  /** A leader without disks, which has yet to claim its epoch. */
  Leader inMemory(Membership members, long nowNanos) {
    state.storeMembership(members);
    state.clusterIdentity().beginElection();
    outbox.open(members.others());
    Leader leader =
        leaders.inMemory(
            settings.process(),
            members.others().stream().map(Membership::name).toList(),
            settings.ids().getAsLong(),
            settings.startQuorum(),
            settings.initialMinimum(),
            nowNanos);

    leader.advance(nowNanos); // at once if there are no followers to poll
    return leader;
  }

  /**
   * A new election.
   *
   * @param resigned a leadership that this process gave up; else {@link Leadership#NONE}
   * @param members the membership that holds the election, and that the winner leads
   */
  Election election(
      ElectionCause cause, boolean force, Leadership resigned, Membership members, long nowNanos) {
    state.clusterIdentity().beginElection();
    outbox.open(members.others());
    Election election =
        new Election(
            new ElectionSettings(
                cause,
                force,
                resigned,
                settings.ids().getAsLong(),
                settings.durable(),
                settings.initialMinimum(),
                settings.readLeaseNanos(),
                settings.availability()),
            state,
            follower,
            persistence,
            members,
            settings.limits(),
            outbox,
            numbers,
            nowNanos);
    election.yieldWhile(disk::staysSlow);
    return election;
  }

  /** The leader for an election that this node has won. */
  Leader leader(Election won, long nowNanos) {
    Membership members = state.membership();
    if (members == null) {
      throw new IllegalStateException("won an election without a stored membership");
    }
    follower.stopFollowing();
    clock.onBecameLeader(nowNanos);
    Leader leader = leaders.elected(members, won.leaderSettings(), nowNanos);
    leader.followers().assumeRoundTrips(won::roundTripNanos);
    leader.writes().onPersisted(persistence.persisted());

    return leader;
  }
}
