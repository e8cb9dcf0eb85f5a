package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.replicate.Followers;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.SettingsCheck;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.ServingState;
import java.util.Objects;

/**
 * Checks that a leader acts on its epoch, its membership, a policy or a setting only once enough
 * nodes have told it that they have stored that.
 */
final class CommitRules implements Observer {

  private final SimWorld world;
  private final DeliveredReplies replies;

  CommitRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onServing(Ledger ledger) {
    if (!world.plan.durable()) {
      return;
    }
    LeaderRecord leader = replies.of(ledger);
    int entered = leader.countVoters(voter -> voter.entered);
    if (entered < Math.min(leader.minimum(), leader.voters.size())) {
      throw violation(ledger.leadership + " serves with " + entered + " voters in its epoch");
    }
    if (ledger.members.policy().isSet()
        && !leader.hasCommittedPolicy()
        && !ledger.ballot.isForced()) {
      throw violation(ledger.leadership + " serves before its policy is committed");
    }
    if (!ledger.members.config().isSettled()) {
      requireMembershipCommitted(leader);
    }
  }

  private void requireMembershipCommitted(LeaderRecord leader) {
    Membership members = leader.ledger.members;
    long outgoing = members.config().outgoing();
    long unaware =
        leader.followersIn(outgoing).stream().filter(each -> !each.hasFollowed()).count();
    if (unaware >= world.plan.fewestVotes(Long.bitCount(outgoing), members.policy())) {
      throw violation(
          leader.ledger.leadership
              + " serves, and "
              + unaware
              + " outgoing voters may lack its members");
    }
  }

  @Override
  public void onTick(SimNode node) {
    LeaderRecord leader = world.plan.durable() ? replies.ofLeader(node) : null;
    if (leader == null) {
      return;
    }
    Followers believed = node.leader().followers();
    QuorumPolicy policy = node.node().state().policy();
    if (policy.isSet() && believed.storing(policy) > leader.storing(policy)) {
      throw violation(
          node + " believes that " + believed.storing(policy) + " voters have " + policy);
    }
    if (node.leader().minimum().enforced() < leader.minimum()) {
      throw violation(node + " enforces less than a minimum of " + leader.minimum());
    }
    long aware =
        leader.followersIn(leader.ledger.members.config().outgoing()).stream()
            .filter(FollowerRecord::hasFollowed)
            .count();
    if (believed.awaitingMembership() instanceof ServingState.AwaitingMembership counted
        && counted.stored() > aware) {
      throw violation(node + " believes that " + counted.stored() + " voters have its members");
    }
  }

  @Override
  public void onSettingsCommitted(Ledger ledger, ClusterSettings settings) {
    if (!world.plan.durable()) {
      return;
    }
    LeaderRecord leader = replies.of(ledger);
    Revision id = SettingsCheck.idOf(settings);
    int storing = leader.countVoters(voter -> voter.settingsId.compareTo(id) >= 0);
    Membership own = Objects.requireNonNull(ledger.leader.monitor().durableState().membership());
    if (storing < (leader.voters.size() + 1) / 2
        || SettingsCheck.idOf(own.settings()).compareTo(id) < 0) {
      throw violation(settings + " count as committed on " + storing + " followers and " + own);
    }
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.COMMITTED_BY_REPLIES, what);
  }
}
