package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Waiter;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.clients.WaitWorkload;
import io.quorate.core.sim.faults.Operator;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.store.EntityTags;
import io.quorate.core.view.ClusterChangeOutcome;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last phase of many seeds: a minority of the converged cluster fails or lags, just as clients
 * with long timeouts send requests that need the failed nodes. Checks that default writes,
 * renewals, watches, switchovers and membership changes still succeed within a bound that no client
 * can extend.
 */
public final class Liveness {

  /** Far below {@code Plan.LONG_TIMEOUT_NANOS}, and enough for an election on slow disks. */
  private static final long BOUND_NANOS = 60 * Plan.LINK_TIMEOUT_NANOS;

  private static final long POLL_NANOS = 2 * Plan.TICK_NANOS;

  /** The refusals that end a probe. A probe is sent again after any other. */
  private static final Set<Refusal.Kind> DEFINITE =
      EnumSet.of(
          Refusal.Kind.CONDITION_UNMET,
          Refusal.Kind.NOT_A_NUMBER,
          Refusal.Kind.OVERFLOW,
          Refusal.Kind.LEASE_CONFLICT);

  private static final Condition PRESENT = new Condition(EntityTags.ANY, null);
  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);
  private static final long LOCK_TTL_MILLIS = Plan.YEAR_MILLIS / 12;

  // The keys. Every plan has at least three.
  private static final int LOCK = 0;
  private static final int COUNTER = 1;
  private static final int FREE = 2;

  /** A default write that is sent until it succeeds or gets a definite refusal. */
  private final class Probe {
    private final Supplier<List<Change>> changes;
    private @Nullable ClientRequest latest;

    Probe(Supplier<List<Change>> changes) {
      this.changes = changes;
    }

    boolean isConfirmed() {
      return latest != null && latest.outcome == Waiter.Outcome.CONFIRMED;
    }

    /** Whether the probe has ended. Sends it again once its latest attempt has failed. */
    boolean advance() {
      Refusal refusal = latest == null ? null : latest.refusal;
      if (isConfirmed() || (refusal != null && isDefinite(refusal.kind()))) {
        return true;
      }
      SimNode leader = world.leader();
      if (leader != null && (latest == null || latest.isDone())) {
        if (refusal != null) {
          failure = refusal.reason();
        }
        latest = clients.sendWithLongTimeout(leader, changes.get(), defaultQuorum(leader), 1);
      }
      return false;
    }

    @Override
    public String toString() {
      return String.valueOf(latest);
    }
  }

  private final SimWorld world;
  private final Clients clients;
  private final WaitWorkload waiters;
  private final Operator operator;
  private final SplittableRandom random;
  private final SimNode firstLeader;
  private final List<SimNode> voters;

  /** Whether the stuck requests are enough to fill the limit of waiting writes. */
  private final boolean fillsLimit;

  /** Whether the failed nodes stay connected, and lag until they return. */
  private final boolean lags;

  private final List<SimNode> failed = new ArrayList<>();

  /** The stuck requests that have an idempotency key. */
  private final List<ClientRequest> retryable = new ArrayList<>();

  /** The outcomes of the operator's requests, oldest first. */
  private final List<ClusterChangeOutcome> outcomes = new ArrayList<>();

  /** How many requests the operator has sent. At most the last one has no outcome. */
  private int commands;

  /** The reason for the latest refusal. */
  private String failure = "none";

  private long values;

  public Liveness(
      SimWorld world,
      Clients clients,
      WaitWorkload waiters,
      Operator operator,
      SimNode leader,
      List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.waiters = waiters;
    this.operator = operator;
    this.random = world.randomFor("liveness");
    this.firstLeader = leader;
    this.voters = voters;
    this.fillsLimit = random.nextInt(3) == 0;
    this.lags = world.randomFor("liveness with lag").nextInt(5) == 0;
  }

  /** A limit ends a probe only if the plan has made that limit small enough to be reached. */
  private boolean isDefinite(Refusal.Kind kind) {
    return DEFINITE.contains(kind)
        || (kind == Refusal.Kind.STORE_FULL && world.plan.hasSmallStore())
        || (kind == Refusal.Kind.TOO_MANY_RECEIPTS && world.plan.hasFewReceipts());
  }

  /**
   * Runs the phase, unless the cluster tolerates no failure.
   *
   * @param converge waits until all nodes have caught up and all clients have their responses
   */
  public void run(Runnable converge) {
    if (!prepare()) {
      return;
    }
    int tolerated = toleratedFailures();
    List<SimNode> zone = drawZone(tolerated);
    if (tolerated < 1) {
      return;
    } else if (zone.isEmpty()) {
      failUnderLoad(drawFollowers(tolerated), voters.size() - 1, 1);
    } else {
      failUnderLoad(zone, Math.max(1, defaultQuorum(firstLeader)), ZonePlan.spannedBy(voters));
    }
    world.timeline.runFor(random.nextLong(2 * Plan.LINK_TIMEOUT_NANOS));

    // A change of the cluster meets the stuck writes either before or after the probes have.
    int order = world.plan.durable() ? random.nextInt(3) : 0;
    if (order == 1) {
      changeCluster();
    } else {
      probeWrites();
    }
    retryStuck();
    if (order == 2) {
      changeCluster();
    } else {
      probeWrites();
    }
    world.events.record(
        zone.isEmpty() ? SimEvent.LIVE_WITHOUT_FOLLOWERS : SimEvent.LIVE_WITHOUT_ZONE);
    if (lags) {
      world.events.record(SimEvent.LIVE_BEHIND_LAG);
    }
    if (fillsLimit) {
      world.events.record(SimEvent.LIVE_AT_LIMIT);
    }
    if (order == 0) {
      restoreFailed();
      converge.run();
      world.events.record(SimEvent.LIVE_AFTER_RETURN);
    }
  }

  /**
   * Lowers a default of all followers, and sets the keys. Returns whether the leader has stayed.
   */
  private boolean prepare() {
    await(
        () -> "a promotion does not end",
        () -> voters.stream().noneMatch(node -> node.node().role().isCandidate()));
    if (voters.size() < 3 || !firstLeader.isServing()) {
      return false;
    }
    if (defaultQuorum(firstLeader) >= voters.size() - 1) {
      world.oracle.settings.change(firstLeader, voters.size() / 2);
    }
    awaitAll(
        List.of(
            new Probe(() -> List.of(put(LOCK, Condition.NONE, LOCK_TTL_MILLIS))),
            new Probe(() -> List.of(put(COUNTER, Condition.NONE, 0))),
            new Probe(() -> List.of(new Change(key(FREE), null, Condition.NONE, 0)))));
    return firstLeader.isServing();
  }

  /** The largest minority that leaves the default quorum, the minimum and an election quorum. */
  private int toleratedFailures() {
    int followers = voters.size() - 1;
    int needed = Math.max(defaultQuorum(firstLeader), storedMinimum(firstLeader));
    int tolerated = Math.min(followers / 2, followers - needed);
    int votes = world.plan.votesNeeded(voters.size(), members(firstLeader).policy());
    return world.plan.durable() ? Math.min(tolerated, voters.size() - votes) : tolerated;
  }

  private int storedMinimum(SimNode leader) {
    return members(leader).policy().minimumOr(world.plan.initialMinimum());
  }

  /** The voters of a zone that may fail; empty if there is no such zone. */
  private List<SimNode> drawZone(int tolerated) {
    for (SimNode node : shuffledFollowers()) {
      List<SimNode> zone = voters.stream().filter(each -> each.zone().equals(node.zone())).toList();
      if (!node.zone().isEmpty()
          && !zone.contains(firstLeader)
          && zone.size() <= tolerated
          && ZonePlan.spannedBy(voters) > 1) {
        return zone;
      }
    }
    return List.of();
  }

  private List<SimNode> drawFollowers(int tolerated) {
    return shuffledFollowers().subList(0, random.nextInt(1, tolerated + 1));
  }

  private List<SimNode> shuffledFollowers() {
    List<SimNode> followers = new ArrayList<>(voters);
    followers.remove(firstLeader);
    Collections.shuffle(followers, new Random(random.nextLong()));
    return followers;
  }

  /** Sends requests with this quorum and these zones, before the leader notices the failures. */
  private void failUnderLoad(List<SimNode> victims, int quorum, int zones) {
    victims.forEach(this::fail);
    if (random.nextBoolean()) {
      waiters.sendWithLongTimeout(firstLeader, FREE, quorum, zones);
      waiters.sendWithLongTimeout(firstLeader, random.nextInt(FREE + 1), quorum, zones);
    }
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      retryable.add(clients.sendWithLongTimeout(firstLeader, drawTransaction(), quorum, zones));
    }
    if (random.nextBoolean()) {
      // Chains another key behind the stuck transactions.
      List<Change> chained = List.of(get(COUNTER), put(anyKey(), Condition.NONE, 0));
      clients.sendWithLongTimeout(firstLeader, chained, defaultQuorum(firstLeader), 1);
    }
    if (fillsLimit && random.nextBoolean()) {
      for (int i = 0; i < world.plan.limits().waitingWrites(); i++) {
        List<Change> put = List.of(put(anyKey(), Condition.NONE, 0));
        clients.sendWithLongTimeout(firstLeader, put, quorum, zones);
      }
    }
    retryStuck();
  }

  private List<Change> drawTransaction() {
    return switch (random.nextInt(3)) {
      case 0 -> List.of(get(LOCK), add());
      case 1 -> List.of(Change.of(Operation.Basic.CHECK, key(LOCK), PRESENT), get(anyKey()), add());
      default -> List.of(get(COUNTER), put(LOCK, Condition.NONE, LOCK_TTL_MILLIS));
    };
  }

  /** Retries as clients do that have hung up: the earlier attempts keep their places. */
  private void retryStuck() {
    SimNode leader = world.leader();
    int count = fillsLimit ? world.plan.limits().waitingWrites() : random.nextInt(3);
    for (int i = 0; leader != null && i < count; i++) {
      clients.retryWithLongTimeout(leader, retryable.get(random.nextInt(retryable.size())));
    }
  }

  private void fail(SimNode node) {
    world.trace(() -> node + " fails under load");
    failed.add(node);
    if (lags) {
      world.network.narrowLinkTo(node.index).lagBy(Plan.LONG_TIMEOUT_NANOS);
      return;
    }
    switch (random.nextInt(3)) {
      case 0 -> node.crash();
      case 1 -> node.mailbox().pause();
      default -> world.nodes.forEach(other -> world.network.partition(node.index, other.index));
    }
  }

  private void restoreFailed() {
    world.trace(() -> failed + " return");
    world.network.heal();
    for (SimNode node : failed) {
      node.start();
      node.mailbox().resume();
    }
  }

  private void probeWrites() {
    Probe renewal = new Probe(() -> List.of(new Change(key(LOCK), null, PRESENT, LOCK_TTL_MILLIS)));
    List<Probe> others =
        new ArrayList<>(
            List.of(
                new Probe(() -> List.of(put(anyKey(), Condition.NONE, 0))),
                new Probe(() -> List.of(put(FREE, ABSENT, 0))),
                new Probe(() -> List.of(put(COUNTER, random.nextBoolean() ? PRESENT : ABSENT, 0))),
                new Probe(() -> List.of(add())),
                new Probe(() -> List.of(get(LOCK), add(), put(FREE, Condition.NONE, 0)))));
    Collections.shuffle(others, new Random(random.nextLong()));
    List<Probe> probes = new ArrayList<>(others.subList(0, 2));
    probes.add(random.nextInt(3), renewal);
    awaitAll(probes);
    if (renewal.isConfirmed()) {
      world.events.record(SimEvent.LIVE_RENEWAL);
    }
    for (Probe probe : probes) {
      ClientWrite write = probe.latest == null ? null : probe.latest.appended;
      if (probe.isConfirmed() && write != null) {
        awaitWatches(write);
      }
    }
  }

  /** Every node that has not failed must offer the write to its watches. */
  private void awaitWatches(ClientWrite write) {
    await(
        () -> write + " does not reach the watches",
        () ->
            voters.stream()
                .filter(node -> !failed.contains(node))
                .allMatch(node -> node.node().feed().latest().compareTo(write.revision) >= 0));
  }

  private void awaitAll(List<Probe> probes) {
    List<Probe> open = new ArrayList<>(probes);
    await(
        () -> "the default writes " + open + " do not end",
        () -> {
          open.removeIf(Probe::advance);
          return open.isEmpty();
        });
  }

  private void changeCluster() {
    if (random.nextBoolean()) {
      switchOver();
    } else {
      remove(failed.get(0));
    }
  }

  /** Repeats the switchover until it is done, because a slow target can lose its election. */
  private void switchOver() {
    await(
        () -> "no switchover succeeds",
        () -> {
          SimNode leader = world.leader();
          if (!isChangeDone() && leader != null && isOperatorIdle()) {
            List<SimNode> targets =
                voters.stream().filter(node -> node != leader && !failed.contains(node)).toList();
            SimNode target = targets.get(random.nextInt(targets.size()));
            Membership members = members(leader);
            int follower = members.followerOf(members.find(SimNode.url(target.index)));
            commands++;
            operator.switchOver(leader, follower, () -> Plan.LONG_TIMEOUT_NANOS, this::onOutcome);
          }
          return isChangeDone() && world.leader() != null;
        });
    world.events.record(SimEvent.LIVE_SWITCHOVER);
  }

  /** Repeats the removal until it is done. Skips it if too few followers or zones would be left. */
  private void remove(SimNode node) {
    SimNode current = world.leader();
    if (current == null
        || storedMinimum(current) > voters.size() - 2
        || lagsInNeededZone(current)) {
      return;
    }
    await(
        () -> "the removal of " + node + " does not succeed",
        () -> {
          SimNode leader = world.leader();
          if (leader == null || !isOperatorIdle()) {
            return false;
          }
          if (!node.isIn(members(leader), members(leader).config().incoming())) {
            return true;
          }
          commands++;
          operator.changeMembers(
              leader, null, node, () -> Plan.LONG_TIMEOUT_NANOS, this::onOutcome);
          return false;
        });
    world.events.record(SimEvent.LIVE_REMOVAL);
  }

  /**
   * A lagging node may hold the only copy of a write outside the leader's zone. It stays until
   * other nodes have caught up, so that a write with zones=2 "survives the loss of any one zone".
   */
  private boolean lagsInNeededZone(SimNode leader) {
    List<SimNode> current = voters.stream().filter(node -> !failed.contains(node)).toList();
    int needed = Math.max(2, members(leader).settings().zones().writeZones());
    return lags && ZonePlan.spannedBy(current) < Math.min(needed, ZonePlan.spannedBy(voters));
  }

  private void onOutcome(ClusterChangeOutcome outcome) {
    outcomes.add(outcome);
    failure = outcome.reason();
  }

  private boolean isOperatorIdle() {
    return outcomes.size() == commands;
  }

  private boolean isChangeDone() {
    return outcomes.stream().anyMatch(outcome -> outcome.kind() == ClusterChangeOutcome.Kind.DONE);
  }

  private void await(Supplier<String> problem, BooleanSupplier condition) {
    long endNanos = world.timeline.nowNanos() + BOUND_NANOS;
    while (!condition.getAsBoolean()) {
      if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(
            Invariant.LIVENESS,
            problem.get() + " after " + failed + " failed; latest refusal: " + failure);
      }
      world.timeline.runFor(POLL_NANOS);
    }
  }

  private static int defaultQuorum(SimNode leader) {
    return leader.leader().minimum().defaultQuorum();
  }

  private static Membership members(SimNode leader) {
    return Objects.requireNonNull(leader.node().state().membership());
  }

  private Key key(int index) {
    return world.oracle.keys.get(index);
  }

  private int anyKey() {
    return random.nextInt(world.plan.keys());
  }

  private Change get(int key) {
    return Change.of(Operation.Basic.GET, key(key), Condition.NONE);
  }

  private Change add() {
    return Change.of(new Operation.Add(1, 0), key(COUNTER), Condition.NONE);
  }

  /** Each value is a new number, so that adds succeed and the oracle tells the puts apart. */
  private Change put(int key, Condition condition, long ttlMillis) {
    values++;
    byte[] value = Long.toString(values * 1_000_000).getBytes(StandardCharsets.UTF_8);
    return new Change(key(key), value, condition, ttlMillis);
  }
}
