package io.quorate.core.sim;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.ComparisonCheck;
import io.quorate.core.sim.checks.ConcurrentReaders;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.LimitCheck;
import io.quorate.core.sim.checks.WatchCheck;
import io.quorate.core.sim.checks.phases.ChangeUnderLoad;
import io.quorate.core.sim.checks.phases.DegradedNode;
import io.quorate.core.sim.checks.phases.Flood;
import io.quorate.core.sim.checks.phases.LaggingQuorum;
import io.quorate.core.sim.checks.phases.Liveness;
import io.quorate.core.sim.checks.phases.Outage;
import io.quorate.core.sim.checks.phases.Overload;
import io.quorate.core.sim.checks.phases.SlowParts;
import io.quorate.core.sim.clients.CallAttempts;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.clients.WaitWorkload;
import io.quorate.core.sim.clients.WatchClient;
import io.quorate.core.sim.faults.Faults;
import io.quorate.core.sim.faults.Operator;
import io.quorate.core.sim.world.EventCounts;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.Scenario;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.store.Entry;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.FollowerView;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Scenario} of a seed: a storm of writes and faults, sometimes the loss of a zone,
 * a calm phase until all nodes have caught up, and mostly a last phase. That is an {@link Outage},
 * a check of {@link Liveness}, a {@link LaggingQuorum} or {@link SlowParts}; in a swarm, a {@link
 * ChangeUnderLoad}, a {@link DegradedNode} or a {@link Flood}. The invariants that an event affects
 * are checked after that event, and all of them at the end. An {@link Overload} has none of these
 * phases.
 */
final class Simulation {

  /** All nodes must catch up within this time after the last fault. */
  private static final long CONVERGENCE_NANOS = 160 * Plan.LINK_TIMEOUT_NANOS;

  /**
   * Late messages, and the later steps of a fault scenario, come within this time after the storm.
   */
  private static final long AFTERMATH_NANOS = 400 * Plan.MILLI;

  /** After this much more time, no node counts a repaired disk as slow. */
  private static final long SLOW_DISK_AFTERMATH_NANOS = 16 * Plan.LINK_TIMEOUT_NANOS;

  /** Longer than the longest wait before a move to the preferred zone. */
  private static final long MOVE_NANOS = 400 * Plan.LINK_TIMEOUT_NANOS;

  private final SimWorld world;
  private final Clients clients;
  private final Operator operator;
  private final WaitWorkload waiters;
  private final Faults faults;
  private final WatchCheck watches;

  private Simulation(SimWorld world) {
    this.world = world;
    this.clients = new Clients(world);
    this.watches = new WatchCheck(world);
    this.operator = new Operator(world);
    this.faults = new Faults(world, operator, clients);
    this.waiters = new WaitWorkload(world);
  }

  /**
   * Runs the simulation.
   *
   * @return the number of events
   * @throws InvariantViolation if an invariant is violated
   */
  static long run(long seed, Scenario scenario, EventCounts events, boolean traced) {
    var world = new SimWorld(seed, scenario, events, traced);
    if (world.load == null) {
      new Simulation(world).runWithFaults();
    } else {
      new Overload(world, world.load, CallAttempts.AfterQueueTimeout.KEEPS_ITS_PLACE).run();
    }
    return world.timeline.eventsRun();
  }

  private void runWithFaults() {
    ComparisonCheck comparisons = new ComparisonCheck(world);
    if (world.scenario.checksRules()) {
      world.timeline.afterEachEvent(comparisons::afterEvent);
    }

    storm();
    clients.stop();
    waiters.stop();
    world.trace(() -> "the storm is over");
    faults.stop();
    world.oracle.zones.destroyZone(AFTERMATH_NANOS);
    long quietNanos = world.timeline.nowNanos() + AFTERMATH_NANOS;
    calm();
    if (world.scenario.isSwarm()) {
      runLastPhaseOfSwarm(quietNanos);
    } else {
      runLastPhase(quietNanos);
    }
    world.oracle.serial.onRunEnded();
    comparisons.onRunEnded();
  }

  private void runLastPhase(long quietNanos) {
    if (SlowParts.suits(world.plan) && world.randomFor("with slow parts").nextInt(3) == 0) {
      SimNode leader = awaitQuiet(quietNanos);
      new SlowParts(world, clients, operator, leader, votersOf(leader)).run();
    } else if (world.plan.durable() && world.randomFor("with outage").nextInt(3) == 0) {
      SimNode leader = awaitQuiet(quietNanos);
      new Outage(world, clients, operator, leader, votersOf(leader)).run();
    } else if (world.plan.followers() >= 2 && world.randomFor("with liveness").nextInt(4) > 0) {
      SimNode leader = awaitQuiet(quietNanos);
      new Liveness(world, clients, waiters, operator, leader, votersOf(leader)).run(this::calm);
    } else if (LaggingQuorum.suits(world.plan)) {
      SimNode leader = awaitQuiet(quietNanos);
      operator.leave();
      new LaggingQuorum(world, clients, leader, votersOf(leader)).run();
    }
  }

  private void runLastPhaseOfSwarm(long quietNanos) {
    SplittableRandom random = world.randomFor("with a last phase");
    boolean mayChange =
        (world.plan.spares() > 0 || world.zones.count() > 0) && random.nextInt(4) > 0;
    boolean degrades = !mayChange && random.nextInt(3) > 0;
    if (!LaggingQuorum.suits(world.plan)) {
      return;
    }
    SimNode leader = awaitQuiet(quietNanos);
    List<SimNode> voters = votersOf(leader);
    if (voters.stream().anyMatch(node -> node.node().role().isCandidate())) {
      return; // a promotion from the storm may still replace the leader
    }
    SimNode subject = mayChange ? ChangeUnderLoad.subjectFor(world, leader, voters) : null;
    if (subject != null) {
      new ChangeUnderLoad(world, clients, operator, leader, voters, subject).run();
    } else if (degrades) {
      operator.leave();
      new DegradedNode(world, clients, leader, voters).run();
    } else {
      new Flood(world, clients, leader, voters).run();
    }
  }

  /** Prepares a last phase, and returns the leader of the converged cluster. */
  private SimNode awaitQuiet(long quietNanos) {
    world.timeline.runFor(quietNanos - world.timeline.nowNanos());
    if (world.nodes.stream().map(SimNode::disk).anyMatch(disk -> disk != null && disk.wasSlow())) {
      world.timeline.runFor(SLOW_DISK_AFTERMATH_NANOS);
    }
    calm();
    awaitPreferredZone();
    world.transactionClients.runsApplications = false; // a last phase writes any key
    return Objects.requireNonNull(world.leader());
  }

  /** A last phase begins with a leader that has no reason to move. */
  private void awaitPreferredZone() {
    String preferred =
        Objects.requireNonNull(world.leader()).node().state().zoneSettings().leaderZone();
    long endNanos = world.timeline.nowNanos() + MOVE_NANOS;
    while (!preferred.isEmpty()) {
      SimNode leader = Objects.requireNonNull(world.leader());
      if (leader.zone().equals(preferred)) {
        world.events.record(SimEvent.LED_FROM_PREFERRED_ZONE);
        return;
      } else if (votersOf(leader).stream().noneMatch(node -> node.zone().equals(preferred))) {
        return;
      } else if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(Invariant.CONVERGENCE, leader + " stays outside " + preferred);
      }
      world.timeline.runFor(Plan.LINK_TIMEOUT_NANOS);
      calm();
    }
  }

  private void storm() {
    var readers = new ConcurrentReaders(world, this::stepInStorm);
    while (isStormy()) {
      if (world.scenario.checksRules()) {
        readers.runOne();
      } else {
        world.timeline.step();
      }
    }
  }

  private void stepInStorm() {
    if (isStormy()) {
      world.timeline.step();
    }
  }

  private boolean isStormy() {
    return world.timeline.eventsRun() < world.plan.stormEvents()
        || world.timeline.nowNanos() < world.plan.stormNanos();
  }

  private void calm() {
    long endNanos = world.timeline.nowNanos() + CONVERGENCE_NANOS;
    String divergence = divergence();
    while (divergence != null) {
      if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(Invariant.CONVERGENCE, divergence);
      }
      world.timeline.runFor(5 * Plan.MILLI);
      divergence = divergence();
    }
    SimNode leader = world.leader();
    if (leader != null) {
      LimitCheck.checkBudgetReturned(leader);
      for (int key = 0; key < world.plan.keys(); key++) {
        world.oracle.readConfirmed(leader, key);
      }
      Ledger ledger = world.oracle.ledgerOf(leader);
      if (ledger != null) {
        ledger.completions.checkSums(leader.leader(), ledger);
      }
    }
  }

  /** Describes why the cluster has not converged yet; null if it has. */
  private @Nullable String divergence() {
    for (SimNode each : world.nodes) {
      if (!each.isRunning()) {
        return each + " does not run";
      }
    }
    SimNode node = world.leader();
    Ledger ledger = node == null ? null : world.oracle.ledgerOf(node);
    if (node == null || ledger == null) {
      StringBuilder states = new StringBuilder("no leader");
      for (SimNode each : world.nodes) {
        states.append(", ").append(each).append(": ").append(each.node().servingState().describe());
      }
      return states.toString();
    }
    Leader leader = node.leader();
    Membership members = Objects.requireNonNull(node.node().state().membership());
    clients.hangUpIfImpossible(votersOf(members));
    List<ClientRequest> outstanding = clients.outstandingRequests();
    if (!outstanding.isEmpty()) {
      ClientRequest oldest = outstanding.get(0);
      return outstanding.size()
          + " requests have no response, first "
          + oldest
          + " at "
          + oldest.node;
    }
    if (world.oracle.waits.anyWaiting(votersOf(members))
        || node.node().clients().queuedWrites() > 0) {
      return "writes still wait for their conditions or their responses";
    }
    if (node.clusterChanges > 0 && node.node().budget().used(Account.HELD) > 0) {
      return "a switchover holds the writes of absent clients";
    }
    if (members.config().isChanging()) {
      return "a membership change is in progress: " + members;
    }
    List<FollowerView> views = leader.followers().views(node.nowNanos());
    if (leader.confirmedVersion() != ledger.appended()
        || leader.writes().status().heldBackBy() != null) {
      return "confirmed through "
          + leader.confirmedVersion()
          + " of "
          + ledger.appended()
          + ", followers "
          + views;
    }
    for (SimNode other : world.nodes) {
      int position = members.find(SimNode.url(other.index));
      if (other == node || position == JointConfig.NO_NODE) {
        continue;
      }
      FollowerView view = views.get(members.followerOf(position));
      if (view.state() != FollowerState.STREAMING || view.inFlight() > 0 || !view.connected()) {
        return other + " is " + view;
      }
      NodeState state = other.node().state();
      if (state.appliedVersion() != ledger.appended()
          || state.head().lastVersion() != ledger.appended()
          || !other.node().isCaughtUp()) {
        return other + " applied through " + state.appliedVersion();
      }
      other.monitor().check();
    }
    for (SimNode each : votersOf(members)) {
      world.oracle.checkReceipts(each);
      world.oracle.expiries.checkSchedule(each);
      String kept = world.oracle.idempotency.overdue(each, ledger);
      if (kept != null) {
        return kept;
      }
    }
    String expired = world.oracle.expiries.overdue(node, ledger);
    WatchClient behind = watches.behind(ledger);
    if (expired != null || behind != null) {
      return expired == null ? behind + " is not caught up" : expired;
    }
    return differingStores(node, ledger, votersOf(members));
  }

  private List<SimNode> votersOf(SimNode leader) {
    return votersOf(Objects.requireNonNull(leader.node().state().membership()));
  }

  private List<SimNode> votersOf(Membership members) {
    return world.nodes.stream()
        .filter(node -> node.isIn(members, members.config().incoming()))
        .toList();
  }

  /** Caught-up stores hold exactly what the newest write of each key left, and no tombstones. */
  private @Nullable String differingStores(SimNode leader, Ledger ledger, List<SimNode> members) {
    for (SimNode node : members) {
      if (node.node().store().tombstones() > 0) {
        return node + " keeps " + node.node().store().tombstones() + " tombstones";
      }
      int live = 0;
      for (int key = 0; key < world.plan.keys(); key++) {
        ClientWrite own = ledger.newest(key);
        Entry inherited = own == null ? ledger.inherited(key) : null;
        Revision expected =
            own != null && !own.isDelete()
                ? own.revision
                : inherited != null && !inherited.isTombstone() ? inherited.revision() : null;
        Entry held = node.node().store().newest(world.oracle.keys.get(key));
        if (expected == null ? held != null : held == null || !held.revision().equals(expected)) {
          return node
              + " has "
              + (held == null ? null : held.revision())
              + ", expected "
              + expected;
        }
        live += expected == null ? 0 : 1;
      }
      if (live != node.node().store().keys()) {
        return node + " counts " + node.node().store().keys() + " keys of " + live;
      }
    }
    return leader.isRunning() ? null : "the leader is gone";
  }
}
