package io.quorate.core.membership;

import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import io.quorate.core.leader.Leader;
import org.jspecify.annotations.Nullable;

/**
 * Which changes of a cluster's nodes are possible.
 *
 * @param durable whether the nodes have disks
 * @param minWriteQuorum the least write quorum that writes may ask for
 */
 public record MembershipRules(boolean durable, int minWriteQuorum) {

  static final String UNDER_WAY = "another membership change is under way";

  /** Why the nodes cannot be changed like this now, in words; null if they can. */
  @Nullable String rejection(MembershipChangeRequest order, Membership members, Leader leading, long nowNanos) {
    JointConfig votes = members.config();
    int leaving = order.remove() == null ? JointConfig.NOBODY : members.find(order.remove());
    boolean isGivenUp =
        order.add() == null && leaving != JointConfig.NOBODY && leaving == votes.learner();
    if (isGivenUp) {
      return tooFewToElect(leading.followers().spareNodes(nowNanos));
    } else if (!durable) {
      return "nodes come and go only where all have a DATA_DIR";
    } else if (votes.size() == 1) {
      // With an empty disk, it would know of no node to ask, and begin a second cluster.
      return "a node without followers stays alone: restore its backup in a new cluster";
    } else if (votes.learner() != JointConfig.NOBODY) {
      return UNDER_WAY
          + ": "
          + Membership.name(members.urls().get(votes.learner()))
          + " has not caught up yet";
    } else if (order.remove() != null && leaving == JointConfig.NOBODY) {
      return "no node of this cluster is at " + order.remove();
    } else if (order.add() != null && members.find(order.add()) != JointConfig.NOBODY) {
      return order.add() + " is in this cluster already";
    } else if (leaving != JointConfig.NOBODY && leaving == members.self()) {
      return "this node leads: move the leadership first";
    }
    return order.add() == null
        ? tooFewStay(members, leaving, leading, nowNanos)
        : tooMany(members, leading, nowNanos);
  }

  private static @Nullable String tooMany(Membership members, Leader leading, long nowNanos) {
    int followers = members.config().size() - 1;
    return followers >= Leader.MAX_FOLLOWERS
        ? "the leader has " + followers + " followers, which is the limit"
        : tooFewToElect(leading.followers().spareNodes(nowNanos));
  }

  private @Nullable String tooFewStay(
      Membership members, int leaving, Leader leading, long nowNanos) {
    int followers = members.config().size() - 2;
    if (followers < minWriteQuorum) {
      return followers
          + (followers == 1 ? " follower" : " followers")
          + " would be left, and MIN_WRITE_QUORUM is "
          + minWriteQuorum;
    }
    // The next leadership needs enough of the present nodes, too: it could still be undone.
    return tooFewToElect(
        Math.min(
            leading.followers().spareNodes(nowNanos),
            leading.followers().spareNodes(nowNanos, members.followerOf(leaving))));
  }

  private static @Nullable String tooFewToElect(int spare) {
    return spare >= 0
        ? null
        : "too few nodes can be reached to elect a leader: it takes " + -spare + " more";
  }
}
