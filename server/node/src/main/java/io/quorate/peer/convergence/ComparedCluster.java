package io.quorate.peer.convergence;

import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.compare.Findings;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.FollowerView;
import io.quorate.peer.link.FollowerLink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One leadership, as its comparisons see it. Only the loop may use it.
 *
 * @param links in the order of the followers
 */
public record ComparedCluster(
    EventLoop loop,
    Node core,
    String leaderId,
    LeaderHandle leader,
    List<FollowerLink> links,
    LocalReplica local) {

  boolean isLeading() {
    return core.role() instanceof RoleState.LeaderRole leading
        && leading.handle().equals(leader)
        && leader.servingState() != ServingState.Basic.STOPPING;
  }

  /** The leader is node 0, and follower f is node f + 1. */
  String idOf(int node) {
    return node == Findings.LEADER ? leaderId : links.get(node - 1).nodeId();
  }

  boolean isDiverged(int node) {
    return node == Findings.LEADER
        ? core.state().isDiverged()
        : leader.targets().isDiverged(node - 1);
  }

  boolean isConnected(int follower) {
    return leader.followers().isConnected(follower, System.nanoTime());
  }

  /** Why the follower cannot be compared at this version, worded to follow its name; else null. */
  @Nullable String whyNotComparable(int follower, long version) {
    FollowerView view = leader.followers().views(System.nanoTime()).get(follower);
    if (!view.connected()) {
      String problem = view.problem() == null ? links.get(follower).failure() : view.problem();
      return problem == null ? "is unreachable" : problem;
    }
    return view.acknowledgedVersion() >= version
        ? null
        : "has applied all writes up to version " + view.acknowledgedVersion() + " of " + version;
  }
}
