package io.quorate.core.sim;

import io.quorate.core.data.Membership;
import java.util.SplittableRandom;

/** Sequences of faults and orders that chance alone would produce too rarely. */
final class Plots {

  private final SimWorld world;
  private final Operator operator;
  private final DiskFaults disks;

  /** Of the latest change of the nodes that was hidden. */
  private long hiddenEpoch;

  Plots(SimWorld world, Operator operator, DiskFaults disks) {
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
    SimNode heir = other(leader, leader, random);
    world.tally.note(Happening.REPLACED_BEHIND_A_CUT);
    world.trace(() -> leader + " is cut off, for " + heir + " to replace it");
    cut(leader, true);
    world.timeline.after(upTo(30, random), () -> operator.promote(heir, false));
    world.timeline.after(
        upTo(160, random),
        () -> {
          cut(leader, false);
          world.timeline.after(
              upTo(20, random), () -> operator.promote(other(heir, heir, random), false));
        });
  }

  /**
   * While another node is granted an epoch, a leader that is cut off can reach only one node, which
   * then loses its data, including its grant.
   */
  void replaceAndWipe(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null || !world.plan.wipes()) {
      return;
    }
    SimNode heir = other(leader, leader, random);
    SimNode wiped = other(leader, heir, random);
    world.tally.note(Happening.GRANT_LOST);
    world.trace(() -> leader + " hears only " + wiped + ", which is to be wiped");
    cut(leader, true);
    cut(leader, wiped, false);
    cut(heir, wiped, true);
    world.timeline.after(upTo(20, random), () -> operator.promote(heir, false));
    world.timeline.after(upTo(40, random), () -> cut(heir, wiped, false));
    world.timeline.after(
        40 * Plan.MILLI + upTo(100, random),
        () -> {
          if (disks.wipe(wiped)) {
            wiped.start();
          }
          cut(heir, wiped, random.nextBoolean());
        });
    world.timeline.after(
        200 * Plan.MILLI + upTo(150, random),
        () -> {
          cut(leader, false);
          cut(heir, false);
        });
  }

  /** Cuts a node that has just won with a newcomer off from all others, before it can tell them. */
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
        world.tally.note(Happening.CHANGE_HIDDEN);
        world.trace(() -> winner + " reaches only the node that comes");
        world.nodes.forEach(
            other -> cut(winner, other, other.isIn(members, members.config().outgoing())));
        world.timeline.after(upTo(160, random), () -> cut(winner, false));
      }
    }
  }

  private static long upTo(int mostMillis, SplittableRandom random) {
    return 1 + random.nextLong(mostMillis * Plan.MILLI);
  }

  private void cut(SimNode node, boolean whether) {
    world.nodes.forEach(other -> cut(node, other, whether));
  }

  private void cut(SimNode one, SimNode other, boolean whether) {
    world.network.cut(one.index, other.index, whether);
    world.network.cut(other.index, one.index, whether);
  }
}
