package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.SimNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the delivered replies allow one leader to believe about its followers and its quorums. */
final class LeaderRecord {

  /** From this simulated time on, writes and read leases had to satisfy this minimum. */
  private record Minimum(long sinceNanos, int followers) {}

  final Ledger ledger;

  /** The other members, by their follower index. */
  final List<FollowerRecord> followers = new ArrayList<>();

  final List<FollowerRecord> voters;

  /** The newest committed policy, or the first of this epoch, and all later ones. */
  private final List<QuorumPolicy> usable = new ArrayList<>();

  private boolean hasCommittedPolicy;

  /** Oldest first. */
  private final List<Minimum> minimums = new ArrayList<>();

  LeaderRecord(Ledger ledger) {
    this.ledger = ledger;
    for (String url : ledger.members.others()) {
      followers.add(new FollowerRecord(ledger.leader.world().nodeAt(url), ledger.leadership));
    }
    this.voters = followersIn(ledger.members.config().incoming());
    usable.add(ledger.members.policy());
    updateMinimum();
  }

  List<FollowerRecord> followersIn(long nodes) {
    return followers.stream().filter(each -> each.node.isIn(ledger.members, nodes)).toList();
  }

  /** Null if the node is no member. */
  @Nullable FollowerRecord of(SimNode node) {
    for (FollowerRecord follower : followers) {
      if (follower.node == node) {
        return follower;
      }
    }
    return null;
  }

  int countVoters(Predicate<FollowerRecord> condition) {
    int count = 0;
    for (FollowerRecord voter : voters) {
      count += condition.test(voter) ? 1 : 0;
    }
    return count;
  }

  /** How many voters have stored this policy or a newer one. */
  int storing(QuorumPolicy policy) {
    return countVoters(voter -> !policy.isNewerThan(voter.policy));
  }

  /** Takes the leader's latest policy, and drops those that no candidate can use any more. */
  void updateMinimum() {
    if (ledger.policy.isNewerThan(usable.get(usable.size() - 1))) {
      usable.add(ledger.policy);
    }
    for (int i = usable.size() - 1; i >= (hasCommittedPolicy ? 1 : 0); i--) {
      if (isCommitted(usable.get(i))) {
        hasCommittedPolicy = true;
        usable.subList(0, i).clear();
        break;
      }
    }
    int highest = 0;
    for (QuorumPolicy policy : usable) {
      highest = Math.max(highest, policy.minimumOr(ledger.leader.world().plan.initialMinimum()));
    }
    if (minimums.isEmpty() || highest != minimum()) {
      minimums.add(new Minimum(ledger.leader.world().timeline.nowNanos(), highest));
    }
  }

  /** Whether every majority of the voters includes a node that has persisted the policy. */
  private boolean isCommitted(QuorumPolicy policy) {
    return policy.isSet()
        && storing(policy) >= voters.size() / 2
        && !policy.isNewerThan(ledger.leader.monitor().durableState().policy());
  }

  boolean hasCommittedPolicy() {
    return hasCommittedPolicy;
  }

  /** The highest minimum write quorum that a candidate could use, as far as the leader can know. */
  int minimum() {
    return minimums.get(minimums.size() - 1).followers();
  }

  /** The lowest {@link #minimum} since this simulated time. */
  int lowestMinimumSince(long nanos) {
    int lowest = Integer.MAX_VALUE;
    for (int i = minimums.size() - 1; i >= 0; i--) {
      lowest = Math.min(lowest, minimums.get(i).followers());
      if (minimums.get(i).sinceNanos() < nanos) {
        break;
      }
    }
    return lowest;
  }

  /** How many voters, with the leader, can keep the others from winning under this minimum. */
  int blockingQuorum(int minimum) {
    return Math.min(minimum, voters.size() / 2);
  }

  /** Until when this many voters have given a read lease, on the leader's clock. */
  long readLeaseUntilNanos(int count) {
    if (count == 0) {
      return Long.MAX_VALUE;
    }
    long[] ends = new long[voters.size()];
    Arrays.setAll(ends, voter -> voters.get(voter).readLeaseUntilNanos);
    Arrays.sort(ends);
    return ends[ends.length - count];
  }

  /** The voters whose current process has acknowledged the version. */
  List<SimNode> holders(long version) {
    List<SimNode> holders = new ArrayList<>();
    for (FollowerRecord voter : voters) {
      if (voter.hasAcknowledged(version)) {
        holders.add(voter.node);
      }
    }
    return holders;
  }
}
