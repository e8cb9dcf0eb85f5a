package io.quorate.replication.api;

import io.quorate.core.follower.LeaderAddress;
import java.util.Optional;

/** What a follower offers to its HTTP pipeline. Any thread may call. */
public interface FollowerReplica extends Replica {

  /**
   * Whether clients may read its data: not before it has caught up with the leader that it first
   * met, and not while a snapshot replaces the data. Ask this after reading.
   */
  boolean isCaughtUp();

  /** Whether it was removed from its cluster, so that it never catches up. */
  boolean isRemoved();

  /**
   * Whether it is between two leaderships of its own, because the nodes change. To its clients it
   * stays the leader. The same for as long as this object is shown.
   */
  boolean leadsOn();

  /** The URL that the leader advertises to clients; empty when none is known. */
  default Optional<String> leaderUrl() {
    return node().leaderSearch().found().map(LeaderAddress::forClients);
  }
}
