package io.quorate.core.leader;

import io.quorate.core.data.Leadership;
import io.quorate.core.state.ServingState;
import java.util.ArrayList;
import java.util.List;

/**
 * How a leader gets its epoch. Either the nodes have granted it ({@code Election}). Or, without
 * disks, the leader takes an epoch above all that its followers report, once enough of them have
 * answered and all of those are empty. Until then it does not lead, and says why.
 */
final class LeadershipClaim {

  private final List<FollowerProgress> followers;
  private final long leadershipId;
  private final int needed;
  private Leadership leadership = Leadership.NONE;

  /** A claim that is won: the nodes have granted this leadership. */
  LeadershipClaim(Leadership granted) {
    this(List.of(), granted.id(), 0);
    leadership = granted;
  }

  /** A claim that has yet to ask the followers. */
  LeadershipClaim(List<FollowerProgress> followers, long leadershipId, int startQuorum) {
    this.followers = followers;
    this.leadershipId = leadershipId;
    this.needed = followers.isEmpty() ? 0 : Math.max(1, startQuorum);
  }

  Leadership leadership() {
    return leadership;
  }

  boolean isWon() {
    return leadership.epoch() > 0;
  }

  /** Takes the leadership if nothing stands in its way; returns whether it did. */
  boolean tryWin() {
    if (answered() < needed || !holders().isEmpty()) {
      return false;
    }
    long highest = 0;
    for (FollowerProgress follower : followers) {
      if (follower.lastReply != null) {
        highest = Math.max(highest, follower.lastReply.votedFor().epoch());
        follower.lastReply = null;
      }
    }
    leadership = new Leadership(highest + 1, leadershipId);
    return true;
  }

  /** Why the claim is not won yet. */
  ServingState servingState() {
    String holders = holders();
    return holders.isEmpty()
        ? new ServingState.AwaitingFollowers(answered(), needed)
        : new ServingState.FollowersHoldData(holders);
  }

  private int answered() {
    int answered = 0;
    for (FollowerProgress follower : followers) {
      answered += follower.lastReply == null ? 0 : 1;
    }
    return answered;
  }

  private String holders() {
    List<String> holders = new ArrayList<>();
    for (FollowerProgress follower : followers) {
      if (follower.lastReply != null && !follower.lastReply.isEmpty()) {
        holders.add(follower.name + " " + follower.lastReply.holds());
      }
    }
    return String.join(", ", holders);
  }
}
