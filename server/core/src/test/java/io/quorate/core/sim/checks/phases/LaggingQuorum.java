package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last phase of some seeds: followers of the converged cluster lag, and nothing else fails.
 * While the others suffice for a default write, the leader stays ready and values expire on time,
 * even if all links are slow. Once they do not, the leader is not ready, and a value with a grace
 * period outlasts the lag.
 */
public final class LaggingQuorum {

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;

  /** By then, a leader must have noticed the lag, or its end. */
  private static final long NOTICE_NANOS = 4 * TIMEOUT_NANOS;

  private static final long BOUND_NANOS = 60 * TIMEOUT_NANOS;

  /** A slower disk can make a request time out, which is an outage of its own. */
  private static final long MAX_HEALTHY_PERSIST_NANOS = TIMEOUT_NANOS / 8;

  private static final long GRACE_MILLIS = Plan.YEAR_MILLIS / 12;

  private final SimWorld world;
  private final Clients clients;
  private final SplittableRandom random;
  private final SimNode leader;

  /** The other voters, in random order. */
  private final List<SimNode> followers;

  private final Key lease;
  private int leases;

  public LaggingQuorum(SimWorld world, Clients clients, SimNode leader, List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.random = world.randomFor("lagging quorum");
    this.leader = leader;
    this.followers = new ArrayList<>(voters);
    followers.remove(leader);
    Collections.shuffle(followers, new Random(random.nextLong()));
    this.lease = world.oracle.keys.get(0);
  }

  /** Whether the cluster of this plan is healthy once the storm is over. */
  public static boolean suits(Plan plan) {
    return !plan.hasSmallStore()
        && (!plan.durable() || plan.persistNanos() <= MAX_HEALTHY_PERSIST_NANOS);
  }

  public void run() {
    await(
        Invariant.AVAILABLE,
        "a promotion does not end",
        () -> followers.stream().noneMatch(node -> node.node().role().isCandidate()));
    if (!leader.isServing()) {
      return; // a promotion from the storm has replaced it
    }
    world.graceClients.activate();
    List<SimNode> prompt = new ArrayList<>(followers);
    while (!prompt.isEmpty() && suffice(prompt.subList(1, prompt.size()))) {
      lag(prompt.remove(0), Plan.LONG_TIMEOUT_NANOS);
    }
    long distanceNanos = random.nextLong(TIMEOUT_NANOS / 2);
    prompt.forEach(node -> lag(node, distanceNanos));
    requireNoOutage();
    if (!prompt.isEmpty() && members().writeQuorum() > 0) {
      requireOutage(prompt.get(0));
    }
  }

  private Membership members() {
    return Objects.requireNonNull(leader.node().state().membership());
  }

  /** Whether these followers suffice for default writes, and for the deletes of expired values. */
  private boolean suffice(List<SimNode> some) {
    List<SimNode> nodes = new ArrayList<>(some);
    nodes.add(leader);
    int minimum = members().policy().minimumOr(world.plan.initialMinimum());
    return some.size() >= Math.max(defaultQuorum(), minimum)
        && ZonePlan.spannedBy(nodes) >= members().settings().zones().writeZones();
  }

  private int defaultQuorum() {
    return leader.leader().minimum().defaultQuorum();
  }

  private void lag(SimNode node, long nanos) {
    world.trace(() -> node + " lags by " + nanos / Plan.MILLI + " ms");
    world.network.narrowLinkTo(node.index).lagBy(nanos);
  }

  /** Any outage would extend the value far beyond the end of the seed. */
  private void requireNoOutage() {
    writeLease(NOTICE_NANOS);
    await(
        Invariant.GRACE_IS_BOUNDED,
        "a value does not expire, although there was no outage",
        () -> {
          requireReadiness(true);
          if (random.nextInt(8) == 0) {
            writeOtherKey();
          }
          return !isLeaseVisible();
        });
    world.events.record(SimEvent.HEALTHY_DESPITE_LAG);
  }

  /** The value's time to live ends before or after the leader can have noticed the lag. */
  private void requireOutage(SimNode needed) {
    long ttlNanos = random.nextLong(2 * TIMEOUT_NANOS, 6 * TIMEOUT_NANOS);
    writeLease(ttlNanos);
    lag(needed, Plan.LONG_TIMEOUT_NANOS);
    if (writeOtherKey() == null) {
      return; // the stuck writes have reached their limit
    }
    world.timeline.runFor(NOTICE_NANOS);
    for (long nanos = 0; nanos < ttlNanos; nanos += Plan.TICK_NANOS) {
      requireReadiness(false);
      world.timeline.runFor(Plan.TICK_NANOS);
    }
    world.trace(() -> "the lag ends");
    world.network.heal();
    await(Invariant.READINESS, leader + " stays unready after the lag", this::isReady);
    world.timeline.runFor(NOTICE_NANOS);
    if (!isLeaseVisible()) {
      throw new InvariantViolation(Invariant.GRACE_OUTLASTS_OUTAGE, lease + " expired in a lag");
    }
    world.events.record(SimEvent.OUTLASTED_LAG);
  }

  private boolean isReady() {
    return leader.isServing() && leader.leader().writeReadiness(leader.nowNanos()).isReady();
  }

  private void requireReadiness(boolean expected) {
    if (isReady() != expected) {
      throw new InvariantViolation(
          Invariant.READINESS,
          leader + (expected ? " is not ready" : " is ready, but the default quorum lags"));
    }
  }

  private void writeLease(long ttlNanos) {
    byte[] value = {(byte) ++leases};
    Change put = new Change(lease, value, Condition.NONE, ttlNanos / Plan.MILLI);
    ClientRequest request =
        clients.sendWithLongTimeout(
            leader, List.of(put.withGrace(GRACE_MILLIS)), defaultQuorum(), 1);
    await(
        Invariant.LIVENESS,
        request + " is not confirmed",
        () -> request.outcome == Waiter.Outcome.CONFIRMED);
  }

  /** Returns the write; null if it was refused or has to wait. */
  private @Nullable ClientWrite writeOtherKey() {
    Change delete = new Change(world.oracle.keys.get(1), null, Condition.NONE, 0);
    return clients.send(leader, delete, defaultQuorum()).appended;
  }

  private boolean isLeaseVisible() {
    Entry entry = leader.node().store().confirmed(lease);
    return entry != null && !entry.isTombstone();
  }

  private void await(Invariant invariant, String failure, BooleanSupplier condition) {
    long endNanos = world.timeline.nowNanos() + BOUND_NANOS;
    while (!condition.getAsBoolean()) {
      if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(invariant, failure);
      }
      world.timeline.runFor(Plan.TICK_NANOS);
    }
  }
}
