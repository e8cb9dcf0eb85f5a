package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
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
 * The last phase of a seed with disks: some nodes of the converged cluster fail for good, and no
 * operator helps. Checks that service continues while a majority is left, and that a leader never
 * gives up its epoch in vain.
 */
public final class Outage {
  private static final long MAX_RECOVERY_NANOS = 60 * Plan.LINK_TIMEOUT_NANOS;

  /** Long enough for a takeover, or for a membership change to time out. */
  private static final long OBSERVED_NANOS = 4 * Plan.LINK_TIMEOUT_NANOS;

  private static final long TTL_MILLIS = 60;

  private final SimWorld world;
  private final Clients clients;
  private final Operator operator;
  private final SplittableRandom random;
  private final SimNode leader;
  private final Leadership leadership;

  /** The other voters, in random order. */
  private final List<SimNode> followers;

  private final List<SimNode> failed = new ArrayList<>();
  private @Nullable ClientRequest probe;
  private int probes;

  public Outage(
      SimWorld world, Clients clients, Operator operator, SimNode leader, List<SimNode> voters) {
    this.world = world;
    this.clients = clients;
    this.operator = operator;
    this.random = world.randomFor("outage");
    this.leader = leader;
    this.leadership = leader.leader().leadership();
    this.followers = new ArrayList<>(voters);
    followers.remove(leader);
    Collections.shuffle(followers, new Random(random.nextLong()));
  }

  public void run() {
    operator.leave();
    await(
        "a promotion does not end",
        () -> followers.stream().noneMatch(node -> node.node().role().isCandidate()));
    if (!leader.isServing()) {
      return;
    }
    QuorumPolicy policy = leader.node().state().policy();
    boolean defaults = policy.automaticDefault() && policy.mode() != QuorumPolicy.Mode.FIXED;
    if (!defaults && mustHaveDefaults()) {
      throw new InvariantViolation(Invariant.SETTINGS_INHERITED, "nobody has requested " + policy);
    }
    int choice = random.nextInt(8);
    if (followers.size() < 2) {
      return;
    } else if (choice == 0) {
      loseDefaultQuorum();
    } else if (choice == 1) {
      requestHopelessChange();
    } else if (defaults && choice == 2 && followers.size() >= 4) {
      awaitDefaultMinimum();
      cutLeaderPartly();
    } else if (defaults && (choice == 3 || choice == 4)) {
      fillLeadersDisk();
    } else if (defaults) {
      awaitDefaultMinimum();
      loseMinority();
    }
  }

  /** Whether the cluster was founded with automatic quorums, and the operator has left them. */
  private boolean mustHaveDefaults() {
    Ledger current = Objects.requireNonNull(world.oracle.ledgerOf(leader));
    return world.plan.availability().automaticMinimum()
        && !world.plan.changesMinimum()
        && !world.oracle.settings.mayHaveChanged()
        && world.oracle.ledgers().stream()
            .anyMatch(
                earlier ->
                    earlier.served
                        && earlier.sharesBranchWith(current)
                        && earlier.members.policy().isSet());
  }

  private void awaitDefaultMinimum() {
    await(
        "the minimum does not rise",
        () -> {
          SimNode current = world.leader();
          return current != null
              && current.leader().minimum().isSettled()
              && current.leader().faultTolerance(current.nowNanos()).failures()
                  == followers.size() / 2;
        });
  }

  /** Just before, a lock is taken with w=all. Just after, another such write gets stuck. */
  private void loseMinority() {
    Key lock = world.oracle.keys.get(0);
    ClientRequest locking =
        clients.send(
            leader, new Change(lock, new byte[1], Condition.NONE, TTL_MILLIS), followers.size());
    await("the lock gets no response", locking::isDone);
    int tolerated = followers.size() / 2;
    if (random.nextInt(3) > 0) {
      fail(leader);
    }
    followers.subList(0, tolerated - failed.size()).forEach(this::fail);
    if (failed.get(0) != leader) {
      clients.send(leader, delete(1), followers.size());
    }
    awaitService();
    await(
        "the lock does not expire",
        () -> {
          SimNode current = survivingLeader();
          Entry entry = current == null ? null : current.node().store().confirmed(lock);
          return current != null
              && (locking.appended == null || entry == null || entry.isTombstone());
        });
    if (world.plan.readLeaseNanos() <= Plan.LINK_TIMEOUT_NANOS) {
      await(
          "a node does not notice that it is cut off",
          () ->
              failed.stream()
                  .allMatch(
                      node ->
                          !node.isRunning()
                              || node.mailbox().isPaused()
                              || node.node().isCutOff(node.nowNanos())));
    }
    switch (followers.size() + 1) {
      case 3 -> world.events.record(SimEvent.SURVIVED_OF_3);
      case 5 -> world.events.record(SimEvent.SURVIVED_OF_5);
      case 7 -> world.events.record(SimEvent.SURVIVED_OF_7);
      default -> {}
    }
  }

  /**
   * The majority that is left without the leader includes the one follower that the leader still
   * reaches. Either that follower cannot reach the leader, or it is the only node that reaches the
   * others.
   */
  private void cutLeaderPartly() {
    List<SimNode> unreached = followers.subList(1, followers.size());
    unreached.forEach(follower -> world.network.partition(leader.index, follower.index));
    if (random.nextBoolean()) {
      leader.acceptsConnections = false;
    } else {
      unreached.forEach(
          one -> unreached.forEach(other -> world.network.partition(one.index, other.index)));
    }
    followers.subList(1, followers.size() / 2).forEach(this::fail);
    awaitService();
    world.events.record(SimEvent.SURVIVED_PARTIAL_CUT);
  }

  /** Another node has to take over and then stay, unless the followers' disks are full as well. */
  private void fillLeadersDisk() {
    world.trace(() -> leader + "'s disk is full for good");
    Objects.requireNonNull(leader.disk()).setFreeBytes(random.nextLong(120));
    if (random.nextInt(3) == 0) {
      // Their logs still take writes, so the followers keep streaming.
      followers.forEach(node -> Objects.requireNonNull(node.disk()).setFreeBytes(1 << 20));
      requireSameLeader();
      world.events.record(SimEvent.STAYED_ON_FULL_DISK);
      return;
    }
    failed.add(leader);
    awaitService();
    for (int i = 0; i < 3 * OBSERVED_NANOS / Plan.TICK_NANOS; i++) {
      world.timeline.runFor(Plan.TICK_NANOS);
      if (leader.node().role().isLeader()) {
        throw new InvariantViolation(
            Invariant.LEADER_STABILITY, leader + " leads with a full disk");
      }
    }
    world.events.record(SimEvent.LEFT_FULL_DISK);
  }

  /** The default is all followers, and one fails. No other leader could serve either. */
  private void loseDefaultQuorum() {
    operator.changeQuorums(leader, new QuorumChange(null, false));
    world.oracle.settings.change(leader, followers.size());
    fail(followers.get(0));
    requireSameLeader();
  }

  /**
   * A majority goes silent just before a removal, while the leader still considers it connected.
   */
  private void requestHopelessChange() {
    followers.subList(0, followers.size() / 2 + 1).forEach(this::fail);
    operator.changeMembers(leader, null, followers.get(followers.size() - 1));
    requireSameLeader();
  }

  private void requireSameLeader() {
    world.timeline.runFor(OBSERVED_NANOS);
    if (!leader.isServing() || !leader.leader().leadership().equals(leadership)) {
      throw new InvariantViolation(
          Invariant.LEADER_STABILITY, leader + " gave up " + leadership + " in vain");
    }
    world.events.record(SimEvent.KEPT_LEADER);
  }

  private void fail(SimNode node) {
    world.trace(() -> node + " fails for good");
    failed.add(node);
    switch (random.nextInt(3)) {
      case 0 -> node.crash();
      case 1 -> node.mailbox().pause();
      default -> world.nodes.forEach(other -> world.network.partition(node.index, other.index));
    }
  }

  private @Nullable SimNode survivingLeader() {
    SimNode current = world.leader();
    return failed.contains(current) ? null : current;
  }

  /**
   * Waits until a write with the default quorum is confirmed, can be read, and has reached the
   * watches.
   */
  private void awaitService() {
    await("no write is confirmed", this::writeProbe);
    Revision written = Objects.requireNonNull(Objects.requireNonNull(probe).appended).revision;
    await(
        "reads or watches do not continue",
        () -> {
          SimNode current = survivingLeader();
          return current != null
              && current.leader().contact().readableUntilNanos() > current.nowNanos()
              && !current.node().isCutOff(current.nowNanos())
              && current.node().feed().latest().compareTo(written) >= 0;
        });
  }

  /** Whether the latest probe is confirmed. Sends the next one once it has failed. */
  private boolean writeProbe() {
    if (probe != null && probe.outcome == Waiter.Outcome.CONFIRMED) {
      return true;
    }
    SimNode current = survivingLeader();
    if (current != null && (probe == null || probe.isDone())) {
      probes++;
      probe = clients.send(current, delete(probes), current.leader().minimum().defaultQuorum());
    }
    return false;
  }

  /** A delete, because a full store accepts one for some key. */
  private Change delete(int key) {
    return new Change(world.oracle.keys.get(key % world.plan.keys()), null, Condition.NONE, 0);
  }

  private void await(String failure, BooleanSupplier condition) {
    long endNanos = world.timeline.nowNanos() + MAX_RECOVERY_NANOS;
    while (!condition.getAsBoolean()) {
      if (world.timeline.nowNanos() > endNanos) {
        throw new InvariantViolation(Invariant.AVAILABLE, failure + " after " + failed + " failed");
      }
      world.timeline.runFor(Plan.TICK_NANOS);
    }
  }
}
