package io.quorate.core.role;
import io.quorate.core.follower.Follower;
import io.quorate.core.election.ElectionSettings;
import io.quorate.core.election.Election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.VersionWaits;

/** Makes a node's leader or candidate, and opens its links. */
 public final class RoleFactory {

  private final NodeSettings settings;
  private final NodeState state;
  private final Follower follower;
  private final PersistenceWaits persisting;
  private final Outbox outbox;
  private final ClusterClock clock;
  private final VersionWaits waits;
  private final RequestNumbers numbers = new RequestNumbers();

   public RoleFactory(
      NodeSettings settings,
      NodeState state,
      Follower follower,
      PersistenceWaits persisting,
      Outbox outbox,
      ClusterClock clock,
      VersionWaits waits) {
    this.settings = settings;
    this.state = state;
    this.follower = follower;
    this.persisting = persisting;
    this.outbox = outbox;
    this.clock = clock;
    this.waits = waits;
  }

  /** A leader of nodes without disks, which has yet to win its epoch. */
  Leader inMemory(Membership members, long nowNanos) {
    state.storeMembership(members);
    state.cluster().beginElection();
    outbox.open(members.others());
    Leader leader =
        Leader.inMemory(
            state,
            settings.process(),
            members.others().stream().map(Membership::name).toList(),
            settings.ids().getAsLong(),
            settings.startQuorum(),
            settings.minWriteQuorum(),
            settings.limits(),
            clock,
            outbox,
            numbers,
            nowNanos);
    leader.onConfirmed(waits::confirmed);
    leader.lead(nowNanos); // at once if there are no followers to ask
    return leader;
  }

  /**
   * A candidate.
   *
   * @param released a leadership of this process that it has ended; else {@link Leadership#NONE}
   * @param members the nodes that are to elect it, and that it then leads
   */
  Election election(
      ElectionSettings.Cause cause,
      boolean force,
      Leadership released,
      Membership members,
      long nowNanos) {
    state.cluster().beginElection();
    outbox.open(members.others());
    return new Election(
        new ElectionSettings(
            cause,
            force,
            released,
            settings.ids().getAsLong(),
            settings.durable(),
            settings.minWriteQuorum(),
            settings.leaseNanos()),
        state,
        follower,
        persisting,
        members,
        settings.limits(),
        outbox,
        numbers,
        nowNanos);
  }

  /** The leader that the candidate has become. */
  Leader leader(Election won, long nowNanos) {
    Membership members = state.membership();
    if (members == null) {
      throw new IllegalStateException("leads a cluster that it does not know");
    }
    follower.leave();
    clock.lead(nowNanos);
    Leader leader =
        Leader.elected(
            state, members, won.won(), settings.limits(), clock, outbox, numbers, nowNanos);
    leader.onPersisted(persisting.persisted());
    leader.onConfirmed(waits::confirmed);
    return leader;
  }
}
