package io.quorate.core.membership;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.ElectionQuorum;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which membership changes are allowed.
 *
 * @param durable whether the nodes have disks
 * @param initialMinimum the minimum write quorum unless the cluster has a policy
 */
public record MembershipRules(boolean durable, int initialMinimum) {

  static final String UNDER_WAY = "another membership change is under way";

  /** Why the request would be refused now; null if it would be accepted. */
  @Nullable String rejection(
      MembershipChangeRequest request, Membership members, Leader leader, long nowNanos) {
    JointConfig config = members.config();
    int leaving = request.remove() == null ? JointConfig.NO_NODE : members.find(request.remove());
    boolean removesLearner =
        request.add() == null && leaving != JointConfig.NO_NODE && leaving == config.learner();
    if (removesLearner) {
      return checkElectionQuorum(leader.followers().spareVoters(nowNanos));
    } else if (!durable) {
      return "membership changes are not possible with DATA_DIR=none";
    } else if (config.size() == 1) {
      // If this node lost its disk, it would know of no peers, and would start a second cluster.
      return "a single-node cluster cannot change its membership: restore its backup in a new cluster";
    } else if (config.learner() != JointConfig.NO_NODE) {
      return UNDER_WAY
          + ": "
          + Membership.name(members.urls().get(config.learner()))
          + " has not caught up yet";
    } else if (request.remove() != null && leaving == JointConfig.NO_NODE) {
      return "no node of this cluster is at " + request.remove();
    } else if (request.add() != null && members.find(request.add()) != JointConfig.NO_NODE) {
      return request.add() + " is in this cluster already";
    } else if (leaving != JointConfig.NO_NODE && leaving == members.self()) {
      return "this node leads: move the leadership first";
    }
    return request.add() == null
        ? checkRemoval(members, leaving, leader, nowNanos)
        : checkAddition(members, leader, nowNanos);
  }

  private static @Nullable String checkAddition(Membership members, Leader leader, long nowNanos) {
    int followers = members.config().size() - 1;
    return followers >= Membership.MAX_FOLLOWERS
        ? "the leader has " + followers + " followers, which is the limit"
        : checkElectionQuorum(leader.followers().spareVoters(nowNanos));
  }

  private @Nullable String checkRemoval(
      Membership members, int leaving, Leader leader, long nowNanos) {
    int followers = members.config().size() - 2;
    int minimum = members.policy().minimumOr(initialMinimum);
    if (followers < minimum) {
      return followers
          + (followers == 1 ? " follower" : " followers")
          + " would be left, and the minimum write quorum (MIN_WRITE_QUORUM) is "
          + minimum;
    }
    String lastOfZone =
        leaving == JointConfig.NO_NODE
            ? null
            : leader.zones().removalRejection(members.followerOf(leaving), "");
    if (lastOfZone != null) {
      return lastOfZone;
    }
    // The joint configuration needs an election quorum of both the old and the new voters.
    return checkElectionQuorum(
        Math.min(
            leader.followers().spareVoters(nowNanos),
            leader.followers().spareVoters(nowNanos, members.followerOf(leaving))));
  }

  /**
   * Why this leader might lose the election for these members; null if enough of their incoming and
   * outgoing voters have replied to a heartbeat sent at this time or later.
   */
  @Nullable String checkResponses(
      Membership current, Membership next, Leader leader, long sinceNanos) {
    int spare = Integer.MAX_VALUE;
    for (long voters : new long[] {next.config().incoming(), next.config().outgoing()}) {
      int responded = 0;
      for (int node = 0; node < next.urls().size(); node++) {
        int known =
            JointConfig.contains(voters, node)
                ? current.urls().indexOf(next.urls().get(node))
                : JointConfig.NO_NODE;
        boolean responds =
            known != JointConfig.NO_NODE
                && (known == current.self()
                    || canVoteInTime(leader, current.followerOf(known), sinceNanos));
        responded += responds ? 1 : 0;
      }
      spare =
          Math.min(
              spare,
              responded
                  - ElectionQuorum.needed(
                      Long.bitCount(voters) - 1, current.policy().minimumOr(initialMinimum)));
    }
    return checkElectionQuorum(spare);
  }

  /** A follower whose disk stalls replies to heartbeats, but its vote waits for the disk. */
  private static boolean canVoteInTime(Leader leader, int follower, long sinceNanos) {
    return leader.followers().hasRespondedSince(follower, sinceNanos)
        && leader.targets().diskSpeed(follower) != DiskSpeed.STALLING;
  }

  /**
   * Why a voter that these members lack is still needed for its copies in another zone; null if
   * none is. A voter that is down can always be removed, since its zone may be gone for good.
   *
   * @param isCurrent whether a follower has the writes
   */
  static @Nullable String checkZoneCopies(
      Membership current, Membership next, Leader leader, IntPredicate isCurrent, long nowNanos) {
    for (int follower = 0; follower < leader.followers().sizeWithLearner(); follower++) {
      String url = current.urls().get(current.nodeOf(follower));
      if (hasVoter(current, url)
          && !hasVoter(next, url)
          && leader.followers().isConnected(follower, nowNanos)
          && !leader.zones().sufficeWithout(follower, isCurrent)) {
        return "without "
            + Membership.name(url)
            + ", some writes could be in too few zones: let the other nodes catch up, or remove"
            + " the failed ones first";
      }
    }
    return null;
  }

  private static boolean hasVoter(Membership members, String url) {
    int node = members.urls().indexOf(url);
    return node != JointConfig.NO_NODE && JointConfig.contains(members.config().incoming(), node);
  }

  private static @Nullable String checkElectionQuorum(int spare) {
    return spare >= 0
        ? null
        : "too few nodes can be reached to elect a leader: it takes " + -spare + " more";
  }
}
