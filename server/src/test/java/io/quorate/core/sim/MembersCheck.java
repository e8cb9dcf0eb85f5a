package io.quorate.core.sim;

import io.quorate.core.Node;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import io.quorate.core.sim.PromiseBroken.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Checks how nodes come and go. */
final class MembersCheck {

  /** By node: the latest epoch whose nodes it has ever known. */
  private final Map<Integer, Long> known = new HashMap<>();

  private static long membersEpoch(Node node) {
    Membership members = node.state().membership();
    return members == null ? 0 : members.config().epoch();
  }

  /** Called after each step of a node. One that was removed serves nothing and does not stand. */
  void notice(SimNode node) {
    long epoch = membersEpoch(node.node());
    if (epoch > 0) {
      known.merge(node.index, epoch, Math::max);
    }
    if (node.node().view().removed()) {
      node.world().tally.note(Happening.REMOVED_TOLD);
      if (node.serves()
          || node.node().isCaughtUp()
          || node.node().role().isCandidate()
          || node.node().view().reconfiguring()) {
        throw new PromiseBroken(Promise.REMOVED, node + " serves, or asks to lead");
      }
    }
  }

  /** A node has granted an epoch, which it must not to a candidate that has missed a change. */
  static void granted(Node node, VoteRequest request) {
    if (request.membersEpoch() < membersEpoch(node)) {
      throw new PromiseBroken(Promise.CHANGE_STAYS, "granted, with outdated nodes: " + request);
    }
  }

  /**
   * A leadership begins to serve. Those who have not heard of its nodes must be too few to elect.
   */
  void serves(SimWorld world, Ledger serving) {
    requireOneChange(serving, world.oracle.ledgers());
    JointConfig votes = serving.members.config();
    long unaware =
        world.nodes.stream()
            .filter(node -> node.isIn(serving.members, votes.outgoing()))
            .filter(node -> known.getOrDefault(node.index, 0L) < votes.epoch())
            .count();
    if (!votes.isSettled() && unaware >= world.plan.grantsNeeded(Long.bitCount(votes.outgoing()))) {
      throw new PromiseBroken(
          Promise.CHANGE_STAYS, serving.leadership + " serves, and " + unaware + " could undo it");
    }
  }

  /** Nodes come and go one at a time: at most one of each since the last leadership that served. */
  private static void requireOneChange(Ledger serving, Collection<Ledger> others) {
    Ledger last = null;
    for (Ledger other : others) {
      if (other.served
          && LeadershipCheck.isEarlier(other, serving)
          && (last == null || LeadershipCheck.isEarlier(last, other))) {
        last = other;
      }
    }
    if (last == null) {
      return;
    }
    Set<String> came = serving.voters();
    Set<String> left = last.voters();
    came.removeAll(last.voters());
    left.removeAll(serving.voters());
    if (came.size() > 1 || left.size() > 1) {
      throw new PromiseBroken(
          Promise.ONE_CHANGE,
          serving.leadership + " serves, " + came + " came and " + left + " left");
    }
  }
}
