package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.faults.Operator;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * The last phase of some seeds with disks: parts of the converged cluster become slow, and nothing
 * fails. Default writes must succeed promptly while the other nodes suffice, and the leadership
 * must stay where a move would not help.
 */
public final class SlowParts {

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;
  private static final long BOUND_NANOS = 60 * TIMEOUT_NANOS;

  /** Longer than a leader takes to leave a slow disk, or to return to its preferred zone. */
  private static final long OBSERVED_NANOS = 14 * TIMEOUT_NANOS;

  /** A write on healthy nodes takes less, even with the longest injected delay. */
  private static final long PROMPT_NANOS = TIMEOUT_NANOS * 3 / 4;

  private final SimWorld world;
  private final Clients clients;
  private final Operator operator;
  private final SplittableRandom random;
  private final SimNode leader;
  private final Leadership leadership;

  /** The other voters, in random order. */
  private final List<SimNode> followers;

  private int writes;

  public SlowParts(
      SimWorld world, Clients clients, Operator operator, SimNode leader, List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.operator = operator;
    this.random = world.randomFor("slow parts");
    this.leader = leader;
    this.leadership = leader.leader().leadership();
    this.followers = new ArrayList<>(voters);
    followers.remove(leader);
    Collections.shuffle(followers, new Random(random.nextLong()));
  }

  public static boolean suits(Plan plan) {
    return plan.durable() && plan.followers() > 0 && LaggingQuorum.suits(plan);
  }

  public void run() {
    operator.leave();
    await(
        "a promotion does not end",
        () -> followers.stream().noneMatch(node -> node.node().role().isCandidate()));
    if (!leader.isServing() || followers.isEmpty()) {
      return;
    }
    int choice = random.nextInt(6);
    if (choice < 3 && suffice(followers)) {
      slowMinority();
    } else if (choice < 4 && suffice(withLeader(followers.subList(1, followers.size())))) {
      switchOverToSlowFollower();
    } else if (random.nextInt(3) == 0) {
      slowOneFsync();
    } else {
      slowAllDisks();
    }
  }

  /** The leader's disk is slow for good, and perhaps those of as many followers as may fail. */
  private void slowMinority() {
    List<SimNode> healthy = new ArrayList<>(followers);
    List<SimNode> slow = new ArrayList<>(List.of(leader));
    while (random.nextBoolean() && suffice(healthy.subList(1, healthy.size()))) {
      slow.add(healthy.remove(0));
    }
    slow.forEach(node -> slowDown(node, drawFsyncNanos(), 1));
    if (random.nextInt(3) == 0) {
      slowDown(leader, drawFsyncNanos(), random.nextInt(2, 4));
    }
    long pauseNanos = drawPauseNanos();
    await(
        "no healthy node takes over from " + slow,
        () -> {
          write(pauseNanos);
          return healthy.contains(world.leader());
        });
    long takeoverEpoch = Objects.requireNonNull(world.leader()).leader().leadership().epoch();
    await("writes stay slow beside " + slow, () -> isPrompt(write(0)));
    for (long endNanos = now() + OBSERVED_NANOS; now() < endNanos; ) {
      write(pauseNanos);
      for (SimNode node : slow) {
        if (world.oracle.ledgers().stream()
            .anyMatch(each -> isLedgerAfter(takeoverEpoch, node, each))) {
          throw new InvariantViolation(Invariant.LEADER_STABILITY, node + " leads on a slow disk");
        }
      }
    }
    world.events.record(SimEvent.LEFT_SLOW_DISK);
  }

  private static boolean isLedgerAfter(long epoch, SimNode node, Ledger ledger) {
    return ledger.leader == node && ledger.leadership.epoch() > epoch;
  }

  /** The disks differ by up to a third. */
  private void slowAllDisks() {
    long nanos = random.nextBoolean() ? drawFsyncNanos() : TIMEOUT_NANOS / 4;
    for (SimNode node : withLeader(followers)) {
      slowDown(node, nanos + random.nextLong(-nanos / 7, nanos / 7), 1);
    }
    requireSameLeader(drawPauseNanos());
    world.events.record(SimEvent.STAYED_ON_SLOW_DISK);
  }

  /** A longer fsync cannot be told from a stalled disk. */
  private void slowOneFsync() {
    long nanos = random.nextLong(TIMEOUT_NANOS / 2, TIMEOUT_NANOS * 11 / 4);
    world.trace(() -> leader + "'s next fsync takes " + nanos / Plan.MILLI + " ms");
    Objects.requireNonNull(leader.disk()).slowDown(nanos, Integer.MAX_VALUE);
    requireSameLeader(drawPauseNanos());
    world.events.record(SimEvent.STAYED_AFTER_SLOW_FSYNC);
  }

  /** The operator's request may come before the leader can know that its target is slow. */
  private void switchOverToSlowFollower() {
    SimNode target = followers.get(0);
    boolean lags = random.nextBoolean();
    if (lags) {
      world.trace(() -> target + " lags");
      world.network.narrowLinkTo(target.index).lagBy(Plan.LONG_TIMEOUT_NANOS);
    } else {
      slowDown(target, drawFsyncNanos(), 1);
    }
    boolean isKnown = !lags || random.nextBoolean();
    long knownNanos = now() + (isKnown ? 3 * TIMEOUT_NANOS : 0);
    do {
      write(0);
    } while (now() < knownNanos);
    Membership members = members();
    int follower = members.followerOf(members.find(SimNode.url(target.index)));
    operator.switchOver(leader, follower, () -> 5 * TIMEOUT_NANOS, outcome -> {});
    if (!isKnown) {
      world.timeline.runFor(TIMEOUT_NANOS);
    }
    while (leader.clusterChanges > 0) {
      if (!isPrompt(write(0))) {
        throw new InvariantViolation(Invariant.AVAILABLE, "writes wait for the slow " + target);
      }
    }
    requireLeadership();
    world.events.record(SimEvent.WROTE_DURING_SWITCHOVER);
  }

  private void requireSameLeader(long pauseNanos) {
    for (long endNanos = now() + OBSERVED_NANOS; now() < endNanos; ) {
      write(pauseNanos);
      requireLeadership();
    }
  }

  private void requireLeadership() {
    if (!leader.isServing() || !leader.leader().leadership().equals(leadership)) {
      throw new InvariantViolation(
          Invariant.LEADER_STABILITY, leader + " gave up " + leadership + " in vain");
    }
  }

  /** With default settings, from 1 s to 10 s. */
  private long drawFsyncNanos() {
    return random.nextLong(TIMEOUT_NANOS / 2, (random.nextBoolean() ? 2 : 5) * TIMEOUT_NANOS);
  }

  /** The pause between writes: short, or so long that the disks are mostly idle. */
  private long drawPauseNanos() {
    return random.nextBoolean() ? TIMEOUT_NANOS / 4 : 6 * TIMEOUT_NANOS;
  }

  private void slowDown(SimNode node, long nanos, int every) {
    world.trace(() -> node + ": one fsync in " + every + " takes " + nanos / Plan.MILLI + " ms");
    Objects.requireNonNull(node.disk()).slowDown(nanos, every);
  }

  /** Whether these nodes alone can elect a leader, and confirm its default writes. */
  private boolean suffice(List<SimNode> nodes) {
    Membership members = members();
    int minimum = members.policy().minimumOr(world.plan.initialMinimum());
    return nodes.size() >= world.plan.votesNeeded(followers.size() + 1, members.policy())
        && nodes.size() > Math.max(Math.max(members.writeQuorum(), minimum), followers.size() / 2)
        && ZonePlan.spannedBy(nodes) >= members.settings().zones().writeZones();
  }

  private List<SimNode> withLeader(List<SimNode> some) {
    List<SimNode> nodes = new ArrayList<>(some);
    nodes.add(leader);
    return nodes;
  }

  private Membership members() {
    return Objects.requireNonNull(leader.node().state().membership());
  }

  /**
   * Sends a default write, waits for its response, and pauses.
   *
   * @return how long the write took to be confirmed; {@link Long#MAX_VALUE} if it was not
   */
  private long write(long pauseNanos) {
    SimNode current = world.leader();
    long tookNanos = Long.MAX_VALUE;
    if (current != null) {
      long startNanos = now();
      writes++;
      var put = new Change(world.oracle.keys.get(0), new byte[] {(byte) writes}, Condition.NONE, 0);
      ClientRequest request =
          clients.send(current, put, current.leader().minimum().defaultQuorum());
      await(request + " gets no response", request::isDone);
      if (request.outcome == Waiter.Outcome.CONFIRMED) {
        tookNanos = now() - startNanos;
      }
    }
    world.timeline.runFor(Plan.TICK_NANOS + pauseNanos);
    return tookNanos;
  }

  private static boolean isPrompt(long tookNanos) {
    return tookNanos <= PROMPT_NANOS;
  }

  private long now() {
    return world.timeline.nowNanos();
  }

  private void await(String failure, BooleanSupplier condition) {
    long endNanos = now() + BOUND_NANOS;
    while (!condition.getAsBoolean()) {
      if (now() > endNanos) {
        throw new InvariantViolation(Invariant.AVAILABLE, failure);
      }
      world.timeline.runFor(Plan.TICK_NANOS);
    }
  }
}
