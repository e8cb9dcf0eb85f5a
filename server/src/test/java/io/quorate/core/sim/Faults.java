package io.quorate.core.sim;

import io.quorate.core.data.Membership;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Which faults and orders there are, how often each comes, and their end. */
final class Faults {

  private final SimWorld world;
  private final Operator operator;
  private final DiskFaults disks;
  private final Plots plots;
  private boolean over;

  Faults(SimWorld world, Operator operator) {
    this.world = world;
    this.operator = operator;
    this.disks = new DiskFaults(world);
    this.plots = new Plots(world, operator, disks);
    recur("clock", 1, 1, this::setClock);
    int all = world.plan.durable() ? 18 : 10;
    recur("cut one way", 2, all, this::cutOneWay);
    recur("cut both ways", 2, all, this::cutBothWays);
    recur("isolation", 1, all, this::isolate);
    recur("pause", 2, all, random -> pause(mostlyFirst(random), random));
    recur("pause of the leader", 1, all, random -> pause(world.leader(), random));
    recur("crash", 2, all, this::crash);
    if (world.plan.durable()) {
      recur("copy of a state", 4, all, random -> disks.copy(mostlyFirst(random)));
      recur("failing force", 1, all, random -> disks.failForce(mostlyFirst(random)));
      recur("full disk", 1, all, random -> disks.fill(mostlyFirst(random), random));
      recur("rotten disk", 1, all, random -> disks.rot(mostlyFirst(random), random));
      recur("crash of all", 1, 3 * all, random -> disks.crashAll());
      recur("promotion", 1, 11, this::promote);
      recur("two promotions", 1, 33, this::promoteTwo);
      recur("switchover", 2, 33, this::switchOver);
      recur("replacement", 2, 33, plots::replace);
      recur("lost grant", 1, 33, plots::replaceAndWipe);
      if (world.plan.spares() > 0) {
        recur("change of the nodes", 12, 33, this::changeMembers);
        if (world.randomFor("hidden changes").nextInt(3) == 0) {
          recur(world.randomFor("hidden change"), Plan.MILLI / 2, plots::hideChange);
        }
      }
    } else if (world.plan.leaderRestarts()) {
      SplittableRandom random = world.randomFor("restart of the leader");
      world.timeline.after(
          random.nextLong(20 * Plan.MILLI, 120 * Plan.MILLI), () -> restartLeader(random));
    }
  }

  /**
   * One kind of fault comes again and again, at moments that do not depend on the other kinds.
   *
   * @param parts how many of so many faults are of this kind, counted by the plan's mean time
   *     between two
   */
  private void recur(String kind, int parts, int of, Consumer<SplittableRandom> fault) {
    recur(world.randomFor(kind), world.plan.faultEveryNanos() * of / parts, fault);
  }

  private void recur(SplittableRandom random, long meanNanos, Consumer<SplittableRandom> fault) {
    double waits = -StrictMath.log(1 - random.nextDouble());
    world.timeline.after(
        1 + (long) (waits * meanNanos),
        () -> {
          if (!over) {
            fault.accept(random);
            recur(random, meanNanos, fault);
          }
        });
  }

  /** Ends all faults: no link is cut, and all nodes run. */
  void end() {
    over = true;
    world.network.heal();
    disks.end();
    for (SimNode node : world.nodes) {
      node.start();
      node.mailbox().resume();
    }
    operator.calm();
  }

  /** The first node leads first, and is hit more often. */
  private SimNode mostlyFirst(SplittableRandom random) {
    return random.nextInt(3) == 0 ? world.nodes.get(0) : world.anyNode(random);
  }

  private void setClock(SplittableRandom random) {
    SimNode node = world.anyNode(random);
    world.tally.note(Happening.CLOCK_SET);
    world.trace(() -> node + "'s wall clock is set");
    node.wall.set();
  }

  private void cutOneWay(SplittableRandom random) {
    SimNode from = mostlyFirst(random);
    SimNode to = world.anyNode(random);
    world.tally.note(Happening.ONE_WAY_CUT);
    world.trace(() -> "cut from " + from + " to " + to);
    world.network.cut(from.index, to.index, true);
    world.timeline.after(
        drawDurationNanos(random), () -> world.network.cut(from.index, to.index, false));
  }

  private void cutBothWays(SplittableRandom random) {
    SimNode one = mostlyFirst(random);
    SimNode other = world.anyNode(random);
    world.tally.note(Happening.TWO_WAY_CUT);
    world.trace(() -> "cut between " + one + " and " + other);
    cut(one, other, true);
    world.timeline.after(drawDurationNanos(random), () -> cut(one, other, false));
  }

  private void cut(SimNode one, SimNode other, boolean whether) {
    world.network.cut(one.index, other.index, whether);
    world.network.cut(other.index, one.index, whether);
  }

  /** Cuts off a node, usually the leader, which continues as if it still led. */
  private void isolate(SplittableRandom random) {
    SimNode leader = world.leader();
    SimNode node = leader == null || random.nextInt(3) == 0 ? mostlyFirst(random) : leader;
    world.tally.note(Happening.ISOLATED);
    world.trace(() -> node + " is cut off");
    world.nodes.forEach(other -> cut(node, other, true));
    world.timeline.after(
        2 * drawDurationNanos(random), () -> world.nodes.forEach(other -> cut(node, other, false)));
  }

  private void pause(@Nullable SimNode node, SplittableRandom random) {
    if (node == null) {
      return;
    }
    world.tally.note(node.serves() ? Happening.LEADER_PAUSED : Happening.FOLLOWER_PAUSED);
    world.trace(() -> node + " is paused");
    node.mailbox().pause();
    world.timeline.after(drawDurationNanos(random), node.mailbox()::resume);
  }

  private void crash(SplittableRandom random) {
    SimNode node = mostlyFirst(random);
    if (!world.plan.durable() && node.isRunning() && node.node().leader() != null) {
      return;
    }
    if (node.isRunning()) {
      world.tally.note(node.serves() ? Happening.LEADER_CRASHED : Happening.FOLLOWER_RESTARTED);
    }
    node.crash();
    if (world.plan.wipes() && random.nextInt(4) == 0) {
      disks.wipe(node);
    }
    world.timeline.after(drawDurationNanos(random), node::start);
  }

  private static long drawDurationNanos(SplittableRandom random) {
    return random.nextInt(3) == 0
        ? random.nextLong(5 * Plan.MILLI)
        : random.nextLong(150 * Plan.MILLI);
  }

  private void promote(SplittableRandom random) {
    operator.promote(world.anyNode(random), world.plan.forces() && random.nextInt(3) == 0);
  }

  private void promoteTwo(SplittableRandom random) {
    world.tally.note(Happening.TWO_PROMOTIONS);
    operator.promote(world.anyNode(random), false);
    operator.promote(world.anyNode(random), false);
  }

  private void switchOver(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader != null) {
      int follower = random.nextInt(world.plan.followers());
      operator.switchOver(leader, follower % Math.max(1, leader.leader().followers().size()));
    }
  }

  /** Mostly, a node that is not there comes or one that is there leaves; but operators err. */
  private void changeMembers(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null) {
      return;
    }
    Membership members = world.members();
    List<SimNode> in =
        world.nodes.stream().filter(node -> node.isIn(members, members.config().incoming())).toList();
    List<SimNode> out = world.nodes.stream().filter(node -> !in.contains(node)).toList();
    SimNode comes = out.isEmpty() ? null : out.get(random.nextInt(out.size()));
    SimNode leaves = in.get(random.nextInt(in.size()));
    switch (random.nextInt(4)) {
      case 0 -> operator.changeMembers(leader, comes, leaves);
      case 1 -> operator.changeMembers(leader, null, leaves);
      case 2 -> operator.changeMembers(leader, comes, null);
      default -> operator.changeMembers(leader, null, world.anyNode(random));
    }
  }

  private void restartLeader(SplittableRandom random) {
    SimNode leader = world.nodes.get(0);
    if (over || !leader.isRunning()) {
      return;
    }
    if (random.nextBoolean()) {
      leader.run(leader.node()::stop);
    }
    leader.crash();
    world.timeline.after(
        random.nextLong(20 * Plan.MILLI),
        () -> {
          world.tally.note(Happening.LEADER_RESTARTED);
          leader.start();
        });
    if (random.nextInt(3) == 0) {
      world.timeline.after(
          drawDurationNanos(random),
          () -> operator.promote(world.anyNode(random), world.plan.forces()));
    }
  }
}
