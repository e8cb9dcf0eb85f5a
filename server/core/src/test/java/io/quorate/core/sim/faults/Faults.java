package io.quorate.core.sim.faults;

import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.world.NarrowLink;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Schedules random faults and operator commands, and stops them when the storm ends. */
public final class Faults {

  /** Long enough for the faults of a swarm to meet one or two elections. */
  private static final long MAX_LEADERLESS_NANOS = 3 * Plan.LINK_TIMEOUT_NANOS;

  private final SimWorld world;
  private final Operator operator;
  private final DiskFaults disks;
  private final FaultScenarios plots;
  private boolean stopped;
  private long strikesUntilNanos;

  public Faults(SimWorld world, Operator operator, Clients clients) {
    this.world = world;
    this.operator = operator;
    this.disks = new DiskFaults(world);
    this.plots = new FaultScenarios(world, operator, disks);
    SplittableRandom suspension = world.randomFor("suspension");
    if (world.plan.durable() && suspension.nextInt(8) == 0) {
      // Never both: a wall clock that is set back can hide a suspension of the same length.
      world.timeline.after(suspension.nextLong(100 * Plan.MILLI), () -> suspendLeader(suspension));
    } else {
      recur("clock", 1, 1, this::setClock);
    }
    int total = world.plan.durable() ? 18 : 10;
    recur("cut one way", 2, total, this::cutOneWay);
    recur("cut both ways", 2, total, this::cutBothWays);
    recur("isolation", 1, total, this::isolate);
    recur("pause", 2, total, random -> pause(mostlyFirst(random), random));
    recur("pause of the leader", 1, total, random -> pause(world.leader(), random));
    recur("crash", 2, total, this::crash);
    if (world.scenario.isSwarm() || world.randomFor("with lag").nextInt(8) == 0) {
      recur("lag", 4, total, this::lag);
    }
    if (world.randomFor("with short memory").nextInt(8) == 0) {
      recur(
          world.randomFor("short memory"),
          Plan.MILLI,
          random -> MemoryFaults.shortenTransfers(world, random));
    }
    if (world.randomFor("changes settings").nextInt(4) == 0) {
      recurCommand("change of the settings", 1, 1, this::changeSettings);
    }
    if (world.plan.durable()) {
      recur("copy of a state", 4, total, random -> disks.checkpoint(mostlyFirst(random)));
      recur("failing force", 1, total, random -> disks.failFsync(mostlyFirst(random)));
      recur("full disk", 1, total, random -> disks.fill(mostlyFirst(random), random));
      recur("rotten disk", 1, total, random -> disks.corrupt(mostlyFirst(random), random));
      recur("crash of all", 1, 3 * total, random -> disks.crashAll());
      recur("promotion", 1, 11, this::promote);
      recur("two promotions", 1, 33, this::promoteTwo);
      if (world.plan.followers() > 0) {
        recur("switchover", 2, 33, this::switchOver);
        recur("replacement", 2, 33, plots::replace);
        recur("lost grant", 1, 33, plots::replaceAndWipe);
      }
      recur("reset", 1, total, this::resetAndIsolate);
      if (world.plan.changesMinimum()) {
        recurCommand("change of the minimum", 12, 33, this::changeMinimum);
      }
      if (world.plan.availability().automaticMinimum()
          && world.randomFor("stale policies").nextInt(8) == 0) {
        recur(world.randomFor("stale policy"), Plan.MILLI / 2, plots::promoteWithStalePolicy);
        recur(world.randomFor("hidden winner"), Plan.MILLI / 2, plots::hideWinner);
      }
      if (world.randomFor("hidden policies").nextInt(3) == 0) {
        recur(world.randomFor("hidden policy"), Plan.MILLI, plots::hidePolicy);
      }
      if (world.plan.spares() > 0) {
        recurCommand("change of the nodes", 12, 33, this::changeMembers);
        if (world.randomFor("hidden changes").nextInt(3) == 0) {
          recur(world.randomFor("hidden change"), Plan.MILLI / 2, plots::hideChange);
        }
      }
    } else if (world.plan.leaderRestarts()) {
      SplittableRandom random = world.randomFor("restart of the leader");
      world.timeline.after(
          random.nextLong(20 * Plan.MILLI, 120 * Plan.MILLI), () -> restartLeader(random));
    }
    if (world.scenario.isSwarm()) {
      recurLeaderChange();
      var aimed = new AimedFaults(world, this, disks, operator);
      world.addObserver(new Reactions(world, aimed));
      if (world.plan.wipes() && world.randomFor("with lost copies").nextInt(4) == 0) {
        recur(
            world.randomFor("lost copy"),
            2 * Plan.LINK_TIMEOUT_NANOS,
            random -> aimed.wipeWhileWritesWait(clients));
      }
    }
  }

  /**
   * Schedules a recurring fault, at times that are independent of the other kinds.
   *
   * @param kind seeds the random stream, so changing this text invalidates the pinned seeds
   * @param weight this kind occurs {@code weight} times in {@code total} of the plan's mean
   *     intervals between faults. A swarm has one kind in eight, all at the same rate
   */
  private void recur(String kind, int weight, int total, Consumer<SplittableRandom> fault) {
    SplittableRandom random = world.randomFor(kind);
    if (!world.scenario.isSwarm()) {
      recur(random, world.plan.faultEveryNanos() * total / weight, fault);
    } else if (random.nextInt(8) == 0) {
      recur(random, world.plan.faultEveryNanos(), fault);
    }
  }

  /**
   * As {@link #recur(String, int, int, Consumer)}, for a command that the plan has chosen. A swarm
   * repeats it more often than a fault, because only a healthy cluster accepts it.
   */
  private void recurCommand(
      String kind, int weight, int total, Consumer<SplittableRandom> command) {
    if (world.scenario.isSwarm()) {
      recur(world.randomFor(kind), Plan.LINK_TIMEOUT_NANOS * 3 / 4, command);
    } else {
      recur(kind, weight, total, command);
    }
  }

  private void recur(SplittableRandom random, long meanNanos, Consumer<SplittableRandom> fault) {
    double intervals = -StrictMath.log(1 - random.nextDouble());
    world.timeline.after(
        1 + (long) (intervals * meanNanos),
        () -> {
          if (!stopped) {
            if (mayStrike()) {
              fault.accept(random);
            }
            recur(random, meanNanos, fault);
          }
        });
  }

  /** Most rules are about the end of an epoch, so each swarm has one way to cause many. */
  private void recurLeaderChange() {
    SplittableRandom random = world.randomFor("change of the leader");
    long meanNanos = world.plan.faultEveryNanos();
    switch (random.nextInt(4)) {
      case 0 -> recur(random, meanNanos / 3, this::switchOver);
      case 1 -> recur(random, meanNanos / 2, this::promote);
      case 2 -> recur(random, meanNanos, this::resetAndIsolate);
      default ->
          recur(
              random,
              meanNanos,
              each -> Stream.ofNullable(world.leader()).forEach(SimNode::crashAndRestart));
    }
  }

  /** Ends all faults: no link is cut, and all nodes run. */
  public void stop() {
    stopped = true;
    world.network.heal();
    disks.repairAll();
    for (SimNode node : world.nodes) {
      node.start();
      node.mailbox().resume();
    }
    operator.calm();
  }

  /**
   * Faults end with the storm. A swarm also holds them while its cluster stays without a leader.
   */
  boolean mayStrike() {
    if (!world.scenario.isSwarm()) {
      return !stopped;
    }
    long nowNanos = world.timeline.nowNanos();
    if (world.leader() != null) {
      strikesUntilNanos = nowNanos + MAX_LEADERLESS_NANOS;
    }
    return !stopped && nowNanos < strikesUntilNanos;
  }

  /** Picks a random node, with a bias towards the initial leader. */
  private SimNode mostlyFirst(SplittableRandom random) {
    return random.nextInt(3) == 0 ? world.nodes.get(0) : world.anyNode(random);
  }

  private void setClock(SplittableRandom random) {
    SimNode node = world.anyNode(random);
    world.events.record(SimEvent.CLOCK_SET);
    world.trace(() -> node + "'s wall clock is set");
    node.wall.set();
  }

  private void cutOneWay(SplittableRandom random) {
    SimNode from = mostlyFirst(random);
    SimNode to = world.anyNode(random);
    world.events.record(SimEvent.ONE_WAY_CUT);
    world.trace(() -> "cut from " + from + " to " + to);
    world.network.cut(from.index, to.index, true);
    world.timeline.after(
        drawDurationNanos(random), () -> world.network.cut(from.index, to.index, false));
  }

  private void cutBothWays(SplittableRandom random) {
    cutBothWays(mostlyFirst(random), world.anyNode(random), random);
  }

  void cutBothWays(SimNode one, SimNode other, SplittableRandom random) {
    world.events.record(SimEvent.TWO_WAY_CUT);
    world.trace(() -> "cut between " + one + " and " + other);
    cut(one, other, true);
    world.timeline.after(drawDurationNanos(random), () -> cut(one, other, false));
  }

  private void cut(SimNode one, SimNode other, boolean isCut) {
    world.network.cut(one.index, other.index, isCut);
    world.network.cut(other.index, one.index, isCut);
  }

  /** Cuts off a node, usually the leader, which continues as if it still led. */
  private void isolate(SplittableRandom random) {
    SimNode leader = world.leader();
    isolate(leader == null || random.nextInt(3) == 0 ? mostlyFirst(random) : leader, random);
  }

  void isolate(SimNode node, SplittableRandom random) {
    world.events.record(SimEvent.ISOLATED);
    world.trace(() -> node + " is cut off");
    world.nodes.forEach(other -> cut(node, other, true));
    world.timeline.after(
        2 * drawDurationNanos(random), () -> world.nodes.forEach(other -> cut(node, other, false)));
  }

  /** A firewall resets the connections of a live leader, and then drops its packets. */
  private void resetAndIsolate(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader != null) {
      world.trace(() -> leader + "'s connections are reset");
      leader.resetConnections();
      world.nodes.forEach(other -> cut(leader, other, true));
      world.timeline.after(
          drawDurationNanos(random), () -> world.nodes.forEach(other -> cut(leader, other, false)));
    }
  }

  /** One node lags by up to ten link timeouts, or all nodes do. */
  private void lag(SplittableRandom random) {
    lag(random.nextInt(4) == 0 ? world.nodes : List.of(world.anyNode(random)), random);
  }

  void lag(List<SimNode> victims, SplittableRandom random) {
    long lagNanos = 1 + random.nextLong(10 * Plan.LINK_TIMEOUT_NANOS);
    long durationNanos = 2 * drawDurationNanos(random);
    world.events.record(SimEvent.LAGGED);
    world.trace(() -> victims + " lag by " + lagNanos / Plan.MILLI + " ms");
    victims.forEach(node -> lag(node, lagNanos, durationNanos));
  }

  void lag(SimNode node, long lagNanos, long durationNanos) {
    NarrowLink link = world.network.narrowLinkTo(node.index);
    link.lagBy(lagNanos);
    // A timer of the storm must not end the lag of a later phase.
    world.timeline.after(
        durationNanos,
        () -> {
          if (!stopped) {
            link.clear();
          }
        });
  }

  void changeSettings(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader != null) {
      world.oracle.settings.change(leader, random.nextInt(world.plan.nodes()));
    }
  }

  void changeMinimum(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader != null) {
      int minimum =
          random.nextInt(3) == 0
              ? QuorumChange.AUTOMATIC
              : random.nextInt(1, Math.max(1, leader.leader().followers().size()) + 1);
      operator.changeQuorums(
          leader,
          new QuorumChange(
              minimum, random.nextInt(4) == 0 ? (Boolean) random.nextBoolean() : null));
    }
  }

  void pause(@Nullable SimNode node, SplittableRandom random) {
    if (node == null) {
      return;
    }
    world.events.record(node.isServing() ? SimEvent.LEADER_PAUSED : SimEvent.FOLLOWER_PAUSED);
    world.trace(() -> node + " is paused");
    node.mailbox().pause();
    world.timeline.after(drawDurationNanos(random), node.mailbox()::resume);
  }

  /** The leader wakes up to a read, a tick, and the replies to its earlier heartbeats. */
  private void suspendLeader(SplittableRandom random) {
    SimNode leader = world.leader();
    if (stopped) {
      return;
    }
    if (leader == null || !leader.holdsReadLease()) {
      world.timeline.after(random.nextLong(5 * Plan.MILLI), () -> suspendLeader(random));
      return;
    }
    world.events.record(SimEvent.LEADER_SUSPENDED);
    world.trace(() -> leader + " is suspended");
    leader.suspend();
    leader.run(() -> world.oracle.readConfirmed(leader, 0));
    leader.run(() -> leader.node().tick(leader.nowNanos()));
    world.timeline.after(drawDurationNanos(random), leader.mailbox()::resume);
  }

  private void crash(SplittableRandom random) {
    SimNode node = mostlyFirst(random);
    if (!world.plan.durable() && node.isRunning() && node.node().role().isLeader()) {
      return;
    }
    if (node.isRunning()) {
      world.events.record(node.isServing() ? SimEvent.LEADER_CRASHED : SimEvent.FOLLOWER_RESTARTED);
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
    operator.promote(
        world.anyNode(random), world.plan.forcedPromotions() && random.nextInt(3) == 0);
  }

  private void promoteTwo(SplittableRandom random) {
    world.events.record(SimEvent.TWO_PROMOTIONS);
    operator.promote(world.anyNode(random), false);
    operator.promote(world.anyNode(random), false);
  }

  void switchOver(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader != null) {
      int follower = random.nextInt(world.plan.followers());
      operator.switchOver(leader, follower % Math.max(1, leader.leader().followers().size()));
    }
  }

  /** Requests a membership change. Most requests are valid, but some name an arbitrary node. */
  private void changeMembers(SplittableRandom random) {
    SimNode leader = world.leader();
    if (leader == null) {
      return;
    }
    Membership members = world.members();
    List<SimNode> voters =
        world.nodes.stream()
            .filter(node -> node.isIn(members, members.config().incoming()))
            .toList();
    List<SimNode> spares = world.nodes.stream().filter(node -> !voters.contains(node)).toList();
    SimNode added = spares.isEmpty() ? null : spares.get(random.nextInt(spares.size()));
    SimNode removed = voters.get(random.nextInt(voters.size()));
    if (world.scenario.isSwarm() && removed != leader) {
      // Keeps the size at which changes are possible.
      operator.changeMembers(
          leader, added, added == null || random.nextInt(3) == 0 ? removed : null);
      return;
    }
    switch (random.nextInt(4)) {
      case 0 -> operator.changeMembers(leader, added, removed);
      case 1 -> operator.changeMembers(leader, null, removed);
      case 2 -> operator.changeMembers(leader, added, null);
      default -> operator.changeMembers(leader, null, world.anyNode(random));
    }
  }

  private void restartLeader(SplittableRandom random) {
    SimNode leader = world.nodes.get(0);
    if (stopped || !leader.isRunning()) {
      return;
    }
    if (random.nextBoolean()) {
      leader.run(leader.node()::stop);
    }
    leader.crash();
    world.timeline.after(
        random.nextLong(20 * Plan.MILLI),
        () -> {
          world.events.record(SimEvent.LEADER_RESTARTED);
          leader.start();
        });
    if (random.nextInt(3) == 0) {
      world.timeline.after(
          drawDurationNanos(random),
          () -> operator.promote(world.anyNode(random), world.plan.forcedPromotions()));
    }
  }
}
