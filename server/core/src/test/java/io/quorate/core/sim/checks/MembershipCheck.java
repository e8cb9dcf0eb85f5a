package io.quorate.core.sim.checks;

import io.quorate.core.Node;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the safety of membership changes. */
public final class MembershipCheck {

  /** Per node: the epoch of the newest configuration that the node has ever known. */
  private final Map<Integer, Long> known = new HashMap<>();

  // The URLs that the operator has requested to add and to remove.
  private final Set<String> additions = new HashSet<>();
  private final Set<String> removals = new HashSet<>();

  private static long membersEpoch(Node node) {
    Membership members = node.state().membership();
    return members == null ? 0 : members.config().epoch();
  }

  /** Runs after each step of a node. A removed node must neither serve nor start an election. */
  void observe(SimNode node) {
    long epoch = membersEpoch(node.node());
    if (epoch > 0) {
      known.merge(node.index, epoch, Math::max);
    }
    Membership stored = node.node().state().membership();
    if (node.node().view().removed()
        || (stored != null && !stored.urls().contains(SimNode.url(node.index)))) {
      node.world().events.record(SimEvent.REMOVAL_DETECTED);
      if (node.isServing()
          || node.node().isCaughtUp()
          || node.node().role().isCandidate()
          || node.node().view().reconfiguring()) {
        throw new InvariantViolation(
            Invariant.REMOVED, node + " was removed, but serves or is a candidate");
      }
    }
  }

  public void onRequested(MembershipChangeRequest request) {
    Stream.ofNullable(request.add()).forEach(additions::add);
    Stream.ofNullable(request.remove()).forEach(removals::add);
  }

  /** All quorums are counted over a leadership's voters, so only the operator may change them. */
  void onBegin(SimWorld world, Ledger begun) {
    Set<String> voters = begun.voters();
    for (SimNode node : world.nodes) {
      String url = SimNode.url(node.index);
      boolean initial = node.index < world.plan.nodes();
      if (voters.contains(url) != initial && !(initial ? removals : additions).contains(url)) {
        throw new InvariantViolation(
            Invariant.ONE_CHANGE,
            begun.leadership + " has the voters " + voters + " without a request for " + node);
      }
    }
  }

  /** Checks that a node did not vote for a candidate with an outdated configuration. */
  public static void onVote(Node node, VoteRequest request) {
    if (request.membersEpoch() < membersEpoch(node)) {
      throw new InvariantViolation(
          Invariant.CHANGE_STAYS, "voted for an outdated configuration: " + request);
    }
  }

  /**
   * Checks a leadership that starts serving. The outgoing voters that do not know its configuration
   * must be too few to elect a leader.
   */
  void onServing(SimWorld world, Ledger serving) {
    requireOneChange(serving, world.oracle.ledgers());
    JointConfig config = serving.members.config();
    long unaware =
        world.nodes.stream()
            .filter(node -> node.isIn(serving.members, config.outgoing()))
            .filter(node -> known.getOrDefault(node.index, 0L) < config.epoch())
            .count();
    if (!config.isSettled()
        && unaware
            >= world.plan.fewestVotes(Long.bitCount(config.outgoing()), serving.members.policy())) {
      throw new InvariantViolation(
          Invariant.CHANGE_STAYS,
          serving.leadership + " serves, and " + unaware + " could undo it");
    }
  }

  /**
   * Allows at most one added and one removed voter since the last leadership of the branch that
   * served. A candidate may also adopt the newer membership of another branch.
   */
  private static void requireOneChange(Ledger serving, Collection<Ledger> others) {
    Ledger last = null;
    for (Ledger other : others) {
      if (!other.sharesBranchWith(serving) && other.voters().equals(serving.voters())) {
        return;
      }
      if (other.served
          && other.sharesBranchWith(serving)
          && LeadershipCheck.isEarlier(other, serving)
          && (last == null || LeadershipCheck.isEarlier(last, other))) {
        last = other;
      }
    }
    if (last == null) {
      return;
    }
    Set<String> added = serving.voters();
    Set<String> removed = last.voters();
    added.removeAll(last.voters());
    removed.removeAll(serving.voters());
    if (added.size() > 1 || removed.size() > 1) {
      throw new InvariantViolation(
          Invariant.ONE_CHANGE,
          serving.leadership + " serves, " + added + " were added and " + removed + " removed");
    }
  }
}
