package io.quorate.core.replicate;

import io.quorate.core.data.Leadership;
import io.quorate.core.state.ServingState;
import java.util.ArrayList;
import java.util.List;

/**
 * How a leader obtains its epoch. An elected leader already has one. A leader without disks claims
 * an epoch above all that its followers report, once enough of them have responded and all of those
 * are empty.
 */
public final class LeadershipClaim {

  private final List<FollowerProgress> followers;
  private final long leadershipId;
  private final int needed;
  private Leadership leadership = Leadership.NONE;

  /** The claim of an elected leader, which is already won. */
  public LeadershipClaim(Leadership elected) {
    this(List.of(), elected.id(), 0);
    leadership = elected;
  }

  /** A claim that has yet to poll the followers. */
  public LeadershipClaim(List<FollowerProgress> followers, long leadershipId, int startQuorum) {
    this.followers = followers;
    this.leadershipId = leadershipId;
    this.needed = followers.isEmpty() ? 0 : Math.max(1, startQuorum);
  }

  public Leadership leadership() {
    return leadership;
  }

  public boolean hasEpoch() {
    return leadership.epoch() > 0;
  }

  /** Claims the epoch if the preconditions hold, and returns whether they did. */
  public boolean tryClaimEpoch() {
    if (responded() < needed || !describeNonEmptyFollowers().isEmpty()) {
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
  public ServingState servingState() {
    String holders = describeNonEmptyFollowers();
    return holders.isEmpty()
        ? new ServingState.AwaitingFollowers(responded(), needed)
        : new ServingState.FollowersHoldData(holders);
  }

  private int responded() {
    return (int) followers.stream().filter(follower -> follower.lastReply != null).count();
  }

  private String describeNonEmptyFollowers() {
    List<String> holders = new ArrayList<>();
    for (FollowerProgress follower : followers) {
      if (follower.lastReply != null && !follower.lastReply.isEmpty()) {
        holders.add(follower.name + " " + follower.lastReply.describeData());
      }
    }
    return String.join(", ", holders);
  }
}
