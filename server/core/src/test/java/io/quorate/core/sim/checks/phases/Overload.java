package io.quorate.core.sim.checks.phases;

import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.LoadCheck;
import io.quorate.core.sim.clients.CallAttempts;
import io.quorate.core.sim.clients.LoadClients;
import io.quorate.core.sim.world.LoadPlan;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * The only phase of an overloaded seed: clients offer a healthy cluster as much as it can serve, or
 * more. {@link LoadCheck} judges each response. This phase also requires that the bulk writers make
 * progress, and that every node has every write soon after the load has ended.
 */
public final class Overload {

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;
  private static final long START_NANOS = 40 * TIMEOUT_NANOS;

  /** The bulk writers must make progress in each period of this length. */
  private static final long PERIOD_NANOS = 5 * TIMEOUT_NANOS;

  /** The load lasts this many periods after the last disturbance has settled. */
  private static final int PERIODS = 2;

  /** The part of the pace that the bulk writers must get, and the same for a smaller quorum. */
  private static final int PROGRESS_DIVISOR = 4;

  private static final int SMALLER_QUORUM_PROGRESS_DIVISOR = 8;

  /** The part of the pace that they must get over the last periods, whatever their quorum. */
  private static final int STEADY_DIVISOR = 2;

  private final SimWorld world;
  private final LoadPlan plan;
  private final LoadCheck check;
  private final LoadClients clients;

  /** Waits for the cluster's first leader. */
  public Overload(SimWorld world, LoadPlan plan, CallAttempts.AfterQueueTimeout rule) {
    this.world = world;
    this.plan = plan;
    world.network.heal();
    await(START_NANOS, Invariant.CONVERGENCE, "no node leads", () -> world.leader() != null);
    world.timeline.runFor(TIMEOUT_NANOS);
    SimNode leader = Objects.requireNonNull(world.leader());
    Ledger ledger = Objects.requireNonNull(world.oracle.ledgerOf(leader));
    this.check = new LoadCheck(world, plan, ledger);
    world.addObserver(check);
    this.clients = new LoadClients(world, plan, leader, rule, check::onCallEnded);
  }

  public void run() {
    clients.startLightClients();
    world.timeline.runFor(TIMEOUT_NANOS / 4);
    clients.startBulkWriters();
    if (plan.readers() > 0) {
      world.timeline.runFor(world.randomFor("readers").nextLong(TIMEOUT_NANOS));
      world.trace(() -> "the readers start");
      clients.startReaders();
      check.onReadersStarted();
    }
    if (plan.downNanos() > 0) {
      restartNeededFollower();
      requireShareOfCatchUp();
    }
    while (!check.hasSettled()) {
      requireProgress();
    }
    requireSteadyRate();
    drain();
    world.events.record(
        plan.isDiskBound() ? SimEvent.DISKS_OVERLOADED : SimEvent.UPLINK_OVERLOADED);
  }

  private void restartNeededFollower() {
    world.timeline.runFor(TIMEOUT_NANOS);
    SimNode follower = world.nodes.get(plan.followers());
    check.onNodeDown();
    follower.crash();
    world.timeline.runFor(plan.downNanos());
    follower.start();
    world.timeline.runFor(TIMEOUT_NANOS);
    check.onNodeBack();
    world.events.record(SimEvent.RESTARTED_UNDER_LOAD);
  }

  /**
   * The bulk writers get a part of what the restarted node persists. That node takes batches which
   * can outlast a period, so its pace does not say how much it has persisted by a given time.
   */
  private void requireShareOfCatchUp() {
    long confirmedBefore = check.confirmedBulkBytes();
    long persistedBefore = check.persistedBytes();
    while (!check.hasSettled()) {
      long persistedBytes = check.persistedBytes() - persistedBefore;
      world.timeline.runFor(LoadPlan.DEFAULT_TIMEOUT_NANOS);
      long bytes = check.confirmedBulkBytes() - confirmedBefore;
      requireShare(bytes, persistedBytes, "of what the restarted node had persisted");
    }
  }

  /** Runs the last periods. */
  private void requireSteadyRate() {
    long beforeBytes = check.confirmedBulkBytes();
    for (int period = 0; period < PERIODS; period++) {
      requireProgress();
    }
    long bytes = check.confirmedBulkBytes() - beforeBytes;
    long possibleBytes = plan.capacity().bytesIn(PERIODS * PERIOD_NANOS);
    if (!plan.hasShortTimeout() && bytes < possibleBytes / STEADY_DIVISOR) {
      throw new InvariantViolation(
          Invariant.LOAD_IS_SERVED,
          "in the end, the bulk writers got " + 100 * bytes / possibleBytes + " % of the pace");
    }
  }

  /** Runs one period. */
  private void requireProgress() {
    long beforeBytes = check.confirmedBulkBytes();
    world.timeline.runFor(PERIOD_NANOS);
    long bytes = check.confirmedBulkBytes() - beforeBytes;
    requireShare(bytes, plan.capacity().bytesIn(PERIOD_NANOS), "of the pace");
  }

  /** A short timeout may be too short for any write that finds a queue. */
  private void requireShare(long bytes, long possibleBytes, String ofWhat) {
    String served = "the bulk writers got " + 100 * bytes / (possibleBytes + 1) + " % " + ofWhat;
    world.trace(() -> served + ", and a node lacks " + check.lackedBytes() + " bytes");
    int divisor = plan.hasSmallerQuorum() ? SMALLER_QUORUM_PROGRESS_DIVISOR : PROGRESS_DIVISOR;
    // The end of the period may cut off a write, and one large value is a tenth of a period.
    if (!plan.hasShortTimeout() && bytes + plan.valueBytes() < possibleBytes / divisor) {
      throw new InvariantViolation(Invariant.LOAD_IS_SERVED, served);
    }
  }

  /** The leader has stayed, so a node that has all versions also has each write with w=0. */
  private void drain() {
    world.trace(() -> "the load ends");
    clients.endLoad();
    await(
        plan.timeoutNanos() + TIMEOUT_NANOS,
        Invariant.RESPONSE_IN_TIME,
        "a write has no response after its deadline",
        () -> !clients.hasWaitingBulkWrites());
    await(
        2 * plan.capacity().nanosFor(check.lackedBytes()) + 2 * TIMEOUT_NANOS,
        Invariant.CONVERGENCE,
        "a node lacks writes after the load",
        () -> check.lackedBytes() == 0);
    world.timeline.runFor(TIMEOUT_NANOS);
  }

  private void await(long nanos, Invariant invariant, String failure, BooleanSupplier condition) {
    long endNanos = world.timeline.nowNanos() + nanos;
    while (!condition.getAsBoolean()) {
      if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(invariant, failure);
      }
      world.timeline.runFor(Plan.TICK_NANOS);
    }
  }
}
