package io.quorate.core.sim.faults;

import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.SplittableRandom;

/** Sequences of faults and operator commands that are too rare to occur by chance. */
final class FaultScenarios {

  private final SimWorld world;
  private final Operator operator;
  private final DiskFaults disks;

  /** The epoch of the latest hidden membership change. */
  private long hiddenEpoch;

  /** The latest policy that {@link #hidePolicy} has seen. */
  private QuorumPolicy seenPolicy = QuorumPolicy.NONE;

  /** The latest minimum that {@link #promoteWithStalePolicy} has seen. */
  private int seenMinimum;

  private long hiddenWinnerEpoch;

  FaultScenarios(SimWorld world, Operator operator, DiskFaults disks) {
    this.world = world;
    this.operator = operator;
    this.disks = disks;
  }

  private SimNode other(SimNode one, SimNode two, SplittableRandom random) {
    SimNode node = world.anyNode(random);
    while (node == one || (node == two && world.nodes.size() > 2)) {
      node = world.anyNode(random);
    }
    return node;
  }

  /**
   * Cuts off a leader and replaces it. Soon afterwards the old leader is back, and its successor is
   * replaced too.
   */
  void replace(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null) {
      return;
    }
    SimNode successor = other(leader, leader, random);
    world.events.record(SimEvent.ISOLATED_LEADER_REPLACED);
    world.trace(() -> leader + " is cut off, for " + successor + " to replace it");
    cut(leader, true);
    world.timeline.after(upTo(30, random), () -> operator.promote(successor, false));
    world.timeline.after(
        upTo(160, random),
        () -> {
          cut(leader, false);
          world.timeline.after(
              upTo(20, random), () -> operator.promote(other(successor, successor, random), false));
        });
  }

  /**
   * While a successor collects votes, the old leader reaches only one node. That node then loses
   * its data, including its vote.
   */
  void replaceAndWipe(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null || !world.plan.wipes()) {
      return;
    }
    SimNode successor = other(leader, leader, random);
    SimNode wiped = other(leader, successor, random);
    world.events.record(SimEvent.VOTE_LOST);
    world.trace(() -> leader + " reaches only " + wiped + ", which is to be wiped");
    cut(leader, true);
    cut(leader, wiped, false);
    cut(successor, wiped, true);
    world.timeline.after(upTo(20, random), () -> operator.promote(successor, false));
    world.timeline.after(upTo(40, random), () -> cut(successor, wiped, false));
    world.timeline.after(
        40 * Plan.MILLI + upTo(100, random),
        () -> {
          if (disks.wipe(wiped)) {
            wiped.start();
          }
          cut(successor, wiped, random.nextBoolean());
        });
    world.timeline.after(
        200 * Plan.MILLI + upTo(150, random),
        () -> {
          cut(leader, false);
          cut(successor, false);
        });
  }

  /**
   * Partitions a candidate that has just won with a new node, before the outgoing voters receive
   * its configuration.
   */
  void hideChange(SplittableRandom random) {
    for (SimNode winner : world.nodes) {
      Membership members =
          winner.isRunning() && winner.node().role().isCandidate()
              ? winner.node().state().membership()
              : null;
      if (members != null
          && members.config().epoch() > hiddenEpoch
          && (members.config().incoming() & ~members.config().outgoing()) != 0) {
        hiddenEpoch = members.config().epoch();
        world.events.record(SimEvent.CHANGE_HIDDEN);
        world.trace(() -> winner + " reaches only the new node");
        world.nodes.forEach(
            other -> cut(winner, other, other.isIn(members, members.config().outgoing())));
        world.timeline.after(upTo(160, random), () -> cut(winner, false));
      }
    }
  }

  /**
   * Leaves a leader that has just changed its minimum with one follower, before the others receive
   * the policy.
   */
  void hidePolicy(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null) {
      return;
    }
    QuorumPolicy before = seenPolicy;
    seenPolicy = leader.node().state().policy();
    if (seenPolicy.minimum() != before.minimum() && random.nextBoolean()) {
      leaveWithOneFollower(leader, random);
    }
  }

  /**
   * One follower misses a lower minimum. Then the leader is cut off, and that follower is promoted.
   */
  void promoteWithStalePolicy(SplittableRandom random) {
    SimNode leader = world.leader();
    QuorumPolicy policy = leader == null ? QuorumPolicy.NONE : leader.node().state().policy();
    boolean lowered = policy.isSet() && policy.minimum() < seenMinimum;
    seenMinimum = policy.minimum();
    if (leader != null && lowered) {
      SimNode stale = other(leader, leader, random);
      world.trace(() -> stale + " misses " + policy);
      cut(leader, stale, true);
      world.timeline.after(
          upTo(40, random),
          () -> {
            cut(leader, true);
            operator.promote(stale, false);
            world.timeline.after(upTo(200, random), () -> cut(leader, false));
          });
    }
  }

  /**
   * Leaves a candidate that has just won with one follower, before the others receive its policy.
   */
  void hideWinner(SplittableRandom random) {
    for (SimNode winner : world.nodes) {
      long epoch =
          winner.isRunning() && winner.node().role().isCandidate()
              ? winner.node().state().policy().epoch()
              : 0;
      if (epoch > hiddenWinnerEpoch
          && epoch == winner.node().state().votedFor().epoch()
          && winner.node().state().epochState().ledBySelf()) {
        hiddenWinnerEpoch = epoch;
        leaveWithOneFollower(winner, random);
      }
    }
  }

  private void leaveWithOneFollower(SimNode node, SplittableRandom random) {
    SimNode reached = world.anyNode(random);
    world.trace(() -> node + " reaches only " + reached);
    cut(node, true);
    cut(node, reached, false);
    world.timeline.after(upTo(200, random), () -> cut(node, false));
  }

  private static long upTo(int maxMillis, SplittableRandom random) {
    return 1 + random.nextLong(maxMillis * Plan.MILLI);
  }

  private void cut(SimNode node, boolean isCut) {
    world.nodes.forEach(other -> cut(node, other, isCut));
  }

  private void cut(SimNode one, SimNode other, boolean isCut) {
    world.network.cut(one.index, other.index, isCut);
    world.network.cut(other.index, one.index, isCut);
  }
}
