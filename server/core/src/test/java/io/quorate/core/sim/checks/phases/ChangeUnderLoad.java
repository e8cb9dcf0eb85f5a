package io.quorate.core.sim.checks.phases;

import io.quorate.core.data.Membership;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.clients.Clients;
import io.quorate.core.sim.faults.Operator;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last phase of some swarms: the operator adds or removes a node, while clients write and each
 * follower is a little behind. The request may time out, the settings may change meanwhile, and the
 * node may die just as the leader begins to hold writes for it. No write may be held for long, and
 * a removal must leave a copy outside the leader's zone.
 */
public final class ChangeUnderLoad implements Observer {

  private static final long TIMEOUT_NANOS = Plan.LINK_TIMEOUT_NANOS;

  /** Enough for a learner to catch up, in most seeds. */
  private static final long LOAD_NANOS = 8 * TIMEOUT_NANOS;

  /** Enough to give up a step, and for a failed election and the next. */
  private static final long MAX_HOLD_NANOS = 30 * TIMEOUT_NANOS;

  private final SimWorld world;
  private final Clients clients;
  private final Operator operator;
  private final SplittableRandom random;
  private final SimNode leader;
  private final List<SimNode> voters;

  /** The node to add or to remove. */
  private final SimNode subject;

  private final boolean adds;
  private final List<ClientRequest> writes = new ArrayList<>();

  /** The subject dies when the leader begins to hold writes for this many times; 0 for never. */
  private int fatalHold;

  private int holds;
  private boolean isHolding;

  /** The first leadership, until its leader runs for the next; then null. */
  private @Nullable Ledger first;

  public ChangeUnderLoad(
      SimWorld world,
      Clients clients,
      Operator operator,
      SimNode leader,
      List<SimNode> voters,
      SimNode subject) {
    this.world = world;
    this.clients = clients;
    this.operator = operator;
    this.random = world.randomFor("change under load");
    this.leader = leader;
    this.voters = voters;
    this.subject = subject;
    this.adds = !voters.contains(subject);
    this.first = world.oracle.ledgerOf(leader);
  }

  /**
   * A node to add or, failing that, a follower outside the leader's zone to remove; null if there
   * is neither. The founder is not added again, because it would found a cluster once it is empty.
   */
  public static @Nullable SimNode subjectFor(SimWorld world, SimNode leader, List<SimNode> voters) {
    return world.nodes.stream()
        .filter(node -> node.index > 0 && !voters.contains(node))
        .findFirst()
        .or(
            () ->
                voters.stream()
                    .filter(node -> !node.zone().isEmpty() && !node.zone().equals(leader.zone()))
                    .findFirst())
        .orElse(null);
  }

  public void run() {
    if (adds) {
      subject.wipe();
      subject.start();
      fatalHold = random.nextInt(4) == 0 ? 1 : 2;
    } else if (random.nextInt(4) == 0 && minimum() < voters.size() - 1) {
      fatalHold = 1;
    }
    for (SimNode node : world.nodes) {
      long maxNanos = node == subject ? 2 * Plan.MILLI : TIMEOUT_NANOS / 4;
      world.network.narrowLinkTo(node.index).lagBy(random.nextLong(maxNanos));
    }
    world.addObserver(this);
    world.timeline.after(TIMEOUT_NANOS / 4, this::request);
    long endNanos = world.timeline.nowNanos() + LOAD_NANOS;
    while (world.timeline.nowNanos() < endNanos && (isHolding || holds < (adds ? 2 : 1))) {
      write();
      world.timeline.runFor(random.nextLong(Plan.MILLI / 2, 3 * Plan.MILLI));
      if (!subject.isRunning()) {
        break;
      }
    }
    write();
    awaitWrites();
    world.events.record(
        subject.isRunning() ? SimEvent.CHANGED_UNDER_LOAD : SimEvent.LOST_IN_CHANGE);
  }

  private Membership members() {
    return Objects.requireNonNull(leader.node().state().membership());
  }

  private int minimum() {
    return members().policy().minimumOr(world.plan.initialMinimum());
  }

  private void request() {
    long timeoutNanos =
        adds && random.nextInt(4) > 0 ? random.nextLong(TIMEOUT_NANOS) : Plan.LONG_TIMEOUT_NANOS;
    operator.changeMembers(
        leader, adds ? subject : null, adds ? null : subject, () -> timeoutNanos, outcome -> {});
    if (random.nextBoolean()) {
      world.oracle.settings.change(leader, members().settings().writeQuorum());
    }
  }

  /** With the smallest quorum, a write is confirmed while other followers still lack it. */
  private void write() {
    SimNode current = Objects.requireNonNullElse(world.leader(), leader);
    byte[] value = ("load " + writes.size()).getBytes(StandardCharsets.UTF_8);
    var put =
        new Change(
            world.oracle.keys.get(random.nextInt(world.plan.keys())), value, Condition.NONE, 0);
    int zones = Math.min(2, ZonePlan.spannedBy(voters));
    writes.add(clients.sendWithLongTimeout(current, List.of(put), minimum(), zones));
  }

  private void awaitWrites() {
    long endNanos = world.timeline.nowNanos() + MAX_HOLD_NANOS;
    for (ClientRequest request : writes) {
      while (request.appended == null && !request.isDone()) {
        if (world.timeline.nowNanos() > endNanos) {
          throw new InvariantViolation(
              Invariant.HOLD_ENDS, request + " is still held for the change of " + subject);
        }
        world.timeline.runFor(Plan.TICK_NANOS);
      }
    }
  }

  @Override
  public void onStep(SimNode node) {
    if (node != leader) {
      return;
    }
    boolean wasHolding = isHolding;
    isHolding = node.node().view().reconfiguring();
    if (isHolding && !wasHolding && ++holds == fatalHold) {
      world.timeline.after(0, subject::crash);
    }
  }

  @Override
  public void onVote(SimNode node, VoteRequest request) {
    Ledger ended = first;
    if (node == leader && ended != null) {
      first = null;
      if (!adds && subject.isRunning() && ended.appended() > ended.base) {
        requireCopyInAnotherZone(ended.get(ended.appended()));
      }
    }
  }

  /** The removed node is shut down, and the leader's zone may be lost right after that. */
  private void requireCopyInAnotherZone(ClientWrite newest) {
    List<SimNode> remaining = voters.stream().filter(node -> node != subject).toList();
    Set<String> withCopy =
        zonesOf(
            remaining.stream()
                .filter(node -> node == leader || node.monitor().covers(newest))
                .toList());
    if (withCopy.size() < Math.min(2, zonesOf(remaining).size())) {
      throw new InvariantViolation(
          Invariant.REMOVAL_LEAVES_ZONES,
          subject + " is removed while only " + withCopy + " have " + newest);
    }
  }

  private static Set<String> zonesOf(List<SimNode> nodes) {
    return nodes.stream()
        .map(SimNode::zone)
        .filter(zone -> !zone.isEmpty())
        .collect(Collectors.toSet());
  }
}
