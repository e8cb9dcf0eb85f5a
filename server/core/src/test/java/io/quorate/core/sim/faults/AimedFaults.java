package io.quorate.core.sim.faults;

import io.quorate.core.data.Membership;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The faults and operator commands with which {@link Reactions} strike a given node, and one
 * sequence of them.
 */
public final class AimedFaults {

  public enum Kind {
    RESTART(5),
    WIPE(4),
    ISOLATION(2),
    CUT(2),
    PAUSE(2),
    LAG(1),
    SLOW_DISK(2),
    CHECKPOINT(2),
    PROMOTION(3),
    /** The leader is cut off, and the node is promoted in its place. */
    REPLACEMENT(2),
    SWITCHOVER(1),
    CHANGE_OF_QUORUMS(3);

    private final int weight;

    Kind(int weight) {
      this.weight = weight;
    }

    static Kind draw(SplittableRandom random) {
      int left = random.nextInt(Stream.of(values()).mapToInt(kind -> kind.weight).sum());
      for (Kind kind : values()) {
        left -= kind.weight;
        if (left < 0) {
          return kind;
        }
      }
      throw new AssertionError("the weights add up");
    }
  }

  private final SimWorld world;
  private final Faults faults;
  private final DiskFaults disks;
  private final Operator operator;
  private final SplittableRandom random;

  AimedFaults(SimWorld world, Faults faults, DiskFaults disks, Operator operator) {
    this.world = world;
    this.faults = faults;
    this.disks = disks;
    this.operator = operator;
    this.random = world.randomFor("aimed faults");
  }

  /**
   * Injects a fault, and returns true, if {@link Faults#mayStrike}.
   *
   * @param other the far end, if a link is cut
   */
  boolean inject(Kind kind, SimNode victim, SimNode other) {
    if (!faults.mayStrike()) {
      return false;
    }
    world.trace(() -> kind + " strikes " + victim);
    switch (kind) {
      case RESTART -> restart(victim);
      case WIPE -> wipe(victim);
      case ISOLATION -> faults.isolate(victim, random);
      case CUT -> faults.cutBothWays(victim, other, random);
      case PAUSE -> faults.pause(victim, random);
      case LAG -> faults.lag(List.of(victim), random);
      case SLOW_DISK -> disks.slowDown(victim, random);
      case CHECKPOINT -> disks.checkpoint(victim);
      case PROMOTION -> operator.promote(victim, world.plan.forcedPromotions());
      case REPLACEMENT -> replaceLeaderBy(victim);
      case SWITCHOVER -> faults.switchOver(random);
      case CHANGE_OF_QUORUMS -> changeQuorums();
    }
    return true;
  }

  /** Mostly the node is back before any other has noticed. */
  private void restart(SimNode node) {
    node.crash();
    long maxNanos = random.nextInt(4) == 0 ? 2 * Plan.LINK_TIMEOUT_NANOS : 2 * Plan.MILLI;
    world.timeline.after(random.nextLong(maxNanos), node::start);
  }

  private void wipe(SimNode node) {
    if (mayWipe()) {
      disks.wipe(node);
    }
    restart(node);
  }

  /** One voter at a time lacks its data, so that the others can go on. */
  private boolean mayWipe() {
    return world.plan.wipes()
        && voters().stream()
            .map(SimNode::monitorOrNull)
            .allMatch(
                each ->
                    each != null
                        && each.durableState().isIntact()
                        && !each.durableState().isUninitialised());
  }

  private List<SimNode> voters() {
    Membership members = world.members();
    return world.nodes.stream()
        .filter(node -> node.isIn(members, members.config().incoming()))
        .toList();
  }

  /**
   * Some followers get no writes for a moment, so that those for all followers wait. Another then
   * loses what it has acknowledged, and the first ones catch up before it is refilled.
   */
  void wipeWhileWritesWait(Clients clients) {
    SimNode leader = world.leader();
    if (leader == null || !mayWipe()) {
      return;
    }
    List<SimNode> others = new ArrayList<>(voters());
    others.remove(leader);
    int followers = others.size();
    if (followers < 2) {
      return;
    }
    SimNode wiped = others.remove(random.nextInt(others.size()));
    world.trace(() -> wiped + " is to be wiped while writes wait");
    long waitNanos =
        world.plan.maxInjectedDelayNanos() + world.plan.persistNanos() + 2 * Plan.MILLI;
    long lagNanos = waitNanos + random.nextLong(25 * Plan.MILLI, 40 * Plan.MILLI);
    Collections.rotate(others, random.nextInt(others.size()));
    for (SimNode node : random.nextBoolean() ? others : others.subList(0, 1)) {
      faults.lag(node, lagNanos, lagNanos);
    }
    for (int i = 0; i < 3; i++) {
      clients.sendWithQuorum(leader, followers);
    }
    world.timeline.after(waitNanos, () -> inject(Kind.WIPE, wiped, leader));
  }

  private void replaceLeaderBy(SimNode node) {
    SimNode leader = world.leader();
    if (leader != null) {
      faults.isolate(leader, random);
    }
    operator.promote(node == leader ? world.anyNode(random) : node, false);
  }

  private void changeQuorums() {
    if (world.plan.changesMinimum()) {
      faults.changeMinimum(random);
    } else {
      faults.changeSettings(random);
    }
  }
}
