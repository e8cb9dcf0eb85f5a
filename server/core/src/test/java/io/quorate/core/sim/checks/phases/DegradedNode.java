package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.world.NarrowLink;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.store.EntityTags;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * The last phase of some swarms: one node of the converged cluster degrades for good, while a
 * client keeps sending writes that need it. Within a bound, the requests that the other nodes can
 * serve must succeed at their first attempt, as they do if the node is dead.
 */
public final class DegradedNode {
  private enum Fault {
    /** The control, which shows that this phase requires no more than a dead node allows. */
    DEAD,
    SLOW_DISK,
    HUNG_DISK,
    FULL_DISK,
    NEARLY_FULL_DISK,
    PAUSED_LOG,
    NARROW_LINK,
    CATCHING_UP;

    /** A leader whose own links are narrow is listed under "Not promised". */
    boolean canAffectLeader() {
      return this != CATCHING_UP && this != NARROW_LINK;
    }
  }

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;

  /** As with default settings. */
  private static final long WRITE_TIMEOUT_NANOS = TIMEOUT_NANOS * 5 / 2;

  /** Time to detect the fault, and for a hand-over that has to wait after earlier ones. */
  private static final long BOUND_NANOS = 20 * TIMEOUT_NANOS;

  /** A follower's window holds about this many of the values. */
  private static final int VALUES_PER_WINDOW = 4;

  /** So many rounds in a row must succeed. They outlast every buffer that could hide the fault. */
  private static final int ROUNDS = 4 * VALUES_PER_WINDOW;

  /** Less than any value of this phase takes. */
  private static final long FEW_BYTES = 150;

  private static final long TTL_MILLIS = Plan.YEAR_MILLIS / 12;
  private static final Condition PRESENT = new Condition(EntityTags.ANY, null);

  private final SimWorld world;
  private final Clients clients;
  private final SplittableRandom random;
  private final SimNode firstLeader;
  private final int followers;
  private final Fault fault;
  private final SimNode victim;
  private final List<SimNode> healthy;
  private int values;
  private String failure = "there is no leader";

  public DegradedNode(SimWorld world, Clients clients, SimNode leader, List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.random = world.randomFor("degraded node");
    this.firstLeader = leader;
    this.followers = voters.size() - 1;
    this.fault = Fault.values()[random.nextInt(Fault.values().length)];
    List<SimNode> others = voters.stream().filter(node -> node != leader).toList();
    this.victim =
        fault.canAffectLeader() && random.nextBoolean()
            ? leader
            : others.get(random.nextInt(others.size()));
    this.healthy = voters.stream().filter(node -> node != victim).toList();
  }

  /** Runs the phase, unless the cluster tolerates no failure. */
  public void run() {
    if (random.nextBoolean()) {
      world.oracle.settings.change(firstLeader, followers);
      world.timeline.runFor(TIMEOUT_NANOS);
    }
    Membership members = Objects.requireNonNull(firstLeader.node().state().membership());
    // A smaller quorum could lower the minimum, and with it the number of nodes that may fail.
    int smallestQuorum =
        Math.max(members.policy().minimumOr(world.plan.initialMinimum()), followers / 2);
    if (smallestQuorum >= followers) {
      return;
    }
    int quorum = random.nextInt(smallestQuorum, followers);
    int zones = random.nextInt(ZonePlan.spannedBy(healthy)) + 1;
    degrade();
    long endNanos = world.timeline.nowNanos() + BOUND_NANOS;
    int succeeded = 0;
    while (succeeded < ROUNDS) {
      succeeded = runRound(quorum, zones) ? succeeded + 1 : 0;
      if (succeeded == 0 && world.timeline.nowNanos() > endNanos) {
        String role = victim == firstLeader ? "leader " : "follower ";
        throw new InvariantViolation(
            Invariant.NO_WORSE_THAN_DEAD, fault + " on the " + role + victim + ": " + failure);
      }
      world.timeline.runFor(TIMEOUT_NANOS / 4);
    }
    world.events.record(
        victim == firstLeader
            ? SimEvent.SERVED_DESPITE_DEGRADED_LEADER
            : SimEvent.SERVED_DESPITE_DEGRADED_FOLLOWER);
  }

  private void degrade() {
    world.trace(() -> victim + " degrades: " + fault);
    SimDisk disk = Objects.requireNonNull(victim.disk());
    NarrowLink link = world.network.narrowLinkTo(victim.index);
    switch (fault) {
      case DEAD -> victim.crash();
      case SLOW_DISK -> disk.slowDown(random.nextLong(TIMEOUT_NANOS / 2, 3 * TIMEOUT_NANOS), 1);
      case HUNG_DISK -> disk.slowDown(Plan.LONG_TIMEOUT_NANOS, 1);
      case FULL_DISK -> disk.setFreeBytes(0);
      case NEARLY_FULL_DISK -> disk.setFreeBytes(FEW_BYTES);
      case PAUSED_LOG -> disk.beBusy(random.nextBoolean() ? 0 : FEW_BYTES, Plan.LONG_TIMEOUT_NANOS);
      case NARROW_LINK -> {
        link.lagBy(Plan.LONG_TIMEOUT_NANOS);
        world.network.narrowBothWays(victim.index);
      }
      case CATCHING_UP -> {
        victim.wipe();
        link.lagBy(Plan.LONG_TIMEOUT_NANOS);
        victim.start();
      }
    }
  }

  /** Whether a put, a renewal, a watch and a confirmed read of one key all succeed. */
  private boolean runRound(int quorum, int zones) {
    SimNode leader = world.leader();
    if (leader == null) {
      failure = "there is no leader";
      return false;
    }
    ClientRequest forAll = clients.send(leader, put(), followers, 1, Plan.LONG_TIMEOUT_NANOS);
    var renewal = new Change(world.oracle.keys.get(0), null, PRESENT, TTL_MILLIS);
    return succeeds(clients.send(leader, put(), quorum, zones, WRITE_TIMEOUT_NANOS))
        && succeeds(clients.send(leader, renewal, quorum, zones, WRITE_TIMEOUT_NANOS))
        && check(leader.isServing() && leader.holdsReadLease(), "confirmed reads fail")
        // A write that waits in vain takes a connection and memory, on forwarding nodes, too.
        && check(fault == Fault.SLOW_DISK || lacksFollowers(forAll), forAll + " may wait in vain");
  }

  private static boolean lacksFollowers(ClientRequest request) {
    return request.refusal != null && request.refusal.kind() == Refusal.Kind.TOO_FEW_CONNECTED;
  }

  private boolean succeeds(ClientRequest request) {
    while (!request.isDone()) {
      world.timeline.runFor(Plan.TICK_NANOS);
    }
    Object result = request.refusal == null ? request.outcome : request.refusal.reason();
    if (!check(request.outcome == Waiter.Outcome.CONFIRMED, request + " fails: " + result)) {
      return false;
    }
    ClientWrite write = Objects.requireNonNull(request.appended);
    long endNanos = world.timeline.nowNanos() + WRITE_TIMEOUT_NANOS;
    while (!isWatched(write, request.node) && world.timeline.nowNanos() < endNanos) {
      world.timeline.runFor(Plan.TICK_NANOS);
    }
    return check(isWatched(write, request.node), write + " does not reach the watches");
  }

  private static boolean isWatched(ClientWrite write, SimNode node) {
    return node.node().feed().latest().compareTo(write.revision) >= 0;
  }

  private boolean check(boolean holds, String otherwise) {
    if (!holds) {
      failure = otherwise;
      world.trace(() -> otherwise);
    }
    return holds;
  }

  private Change put() {
    values++;
    String padding = " ".repeat((int) world.plan.limits().windowBytes() / VALUES_PER_WINDOW);
    byte[] value = ("degraded " + values + padding).getBytes(StandardCharsets.UTF_8);
    return new Change(world.oracle.keys.get(0), value, Condition.NONE, TTL_MILLIS);
  }
}
