package io.quorate.replication.api;

import io.quorate.core.data.Membership;
import io.quorate.core.view.LeaderAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a follower offers to its HTTP pipeline. Any thread may call. */
public interface FollowerReplica extends Replica {

  /**
   * Whether clients may read this node's data: not before the node has caught up with its first
   * leader, and not while a snapshot replaces the data. Call this after reading.
   */
  boolean isCaughtUp();

  /** Whether this node was removed from its cluster, so that it never catches up. */
  boolean isRemoved();

  /**
   * Whether this node is between two of its own leaderships because of a membership change. Clients
   * still see the node as the leader. Constant while this object is published.
   */
  boolean isReconfiguring();

  /** The nodes and default quorum of the cluster, as last known; null before this node has any. */
  @Nullable Membership membership();

  /** The URL that the leader advertises to clients; empty when none is known. */
  default Optional<String> leaderUrl() {
    return node().leaderSearch().found().map(LeaderAddress::clientUrl);
  }
}
