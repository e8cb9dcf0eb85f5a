package io.quorate.core.sim.checks.rules;

import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Reply;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Checks that a node would end its watches in time if it heard no more of a working leader. Few
 * partitions last that long, so the check asks what the node would say at that time. Also checks
 * that a leader which nobody hears does not keep the others from replacing it.
 */
final class CutOffRules implements Observer {

  /** After so many link timeouts or read leases, a node must count as cut off. */
  private static final int PERIODS = 3;

  /** A leader may step down in the tick in which it has last found its quorum. */
  private static final long SLACK_NANOS = Plan.LINK_TIMEOUT_NANOS / 4;

  private final SimWorld world;
  private final DeliveredReplies replies;

  /** When each process last had a reason to believe in a working leader, on its own clock. */
  private final Map<SimNode, Long> workingNanos = new HashMap<>();

  /** How many heartbeats await their reply. A busy node handles them at any time until then. */
  private final Map<SimNode, Integer> awaitingReply = new HashMap<>();

  /**
   * The pre-votes after a timeout that have reached a leader without followers, until their reply.
   */
  private final Set<Arrival> atUnheardLeader = Collections.newSetFromMap(new IdentityHashMap<>());

  /** When each leadership began to serve, on its leader's clock. */
  private final Map<Ledger, Long> servingNanos = new HashMap<>();

  /**
   * For each node that served after its last step: whether the quorum that it needed then follows
   * it now. A step may find that quorum, and then end the leadership or change the minimum. After a
   * pause, that step comes later than the slack allows.
   */
  private final Map<SimNode, BooleanSupplier> earlierQuorum = new HashMap<>();

  CutOffRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onStarted(SimNode node) {
    awaitingReply.remove(node);
    earlierQuorum.remove(node);
    workingNanos.remove(node); // it counts from its first step, which a pause may delay
  }

  @Override
  public void onServing(Ledger ledger) {
    servingNanos.put(ledger, ledger.leader.nowNanos());
  }

  @Override
  public void onRequestArrived(Arrival arrival) {
    if (isOfWorkingLeader(arrival)) {
      awaitingReply.merge(arrival.receiver(), 1, Integer::sum);
    } else if (arrival.message() instanceof Probe probe
        && !probe.takeover()
        && isUnheardLeader(arrival.receiver())) {
      atUnheardLeader.add(arrival);
    }
  }

  /** A new leader gets a read lease, with its margin, to reach its followers. */
  private boolean isUnheardLeader(SimNode node) {
    Ledger ledger = world.oracle.ledgerOf(node);
    Long sinceNanos = ledger == null ? null : servingNanos.get(ledger);
    return sinceNanos != null
        && node.nowNanos() - sinceNanos > world.plan.readLeaseNanos() * 6 / 5
        && !isFollowed(node);
  }

  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    SimNode node = arrival.receiver();
    if (isOfWorkingLeader(arrival)) {
      awaitingReply.merge(node, -1, Integer::sum);
      workingNanos.put(node, node.nowNanos());
    } else if (atUnheardLeader.remove(arrival) && reply.leading()) {
      throw new InvariantViolation(
          Invariant.UNHEARD_LEADER_YIELDS, node + " ends a pre-vote, although too few follow it");
    }
  }

  private static boolean isOfWorkingLeader(Arrival arrival) {
    return arrival.message() instanceof LeaderHeartbeat heartbeat && !heartbeat.health().stalled();
  }

  @Override
  public void onStep(SimNode node) {
    BooleanSupplier earlier =
        node.isServing() ? earlierQuorum.put(node, quorumOf(node)) : earlierQuorum.remove(node);
    if (!workingNanos.containsKey(node)
        || (earlier != null && earlier.getAsBoolean())
        || awaitingReply.getOrDefault(node, 0) > 0
        || (node.isServing() && isFollowed(node))) {
      workingNanos.put(node, node.nowNanos());
    }
  }

  private boolean isFollowed(SimNode node) {
    return quorumOf(node).getAsBoolean();
  }

  private BooleanSupplier quorumOf(SimNode node) {
    LeaderRecord leader = world.plan.durable() ? replies.ofLeader(node) : null;
    if (leader == null) {
      return () -> true;
    }
    long needed = leader.blockingQuorum(leader.minimum());
    return () -> {
      long sinceNanos = node.nowNanos() - world.plan.readLeaseNanos();
      return leader.countVoters(voter -> voter.followedNanos >= sinceNanos) >= needed;
    };
  }

  @Override
  public void onTick(SimNode node) {
    onStep(node);
    long periodNanos = Math.max(Plan.LINK_TIMEOUT_NANOS, world.plan.readLeaseNanos());
    long sinceNanos = Objects.requireNonNull(workingNanos.get(node));
    if (!node.node().isCutOff(sinceNanos + PERIODS * periodNanos + SLACK_NANOS)) {
      throw new InvariantViolation(
          Invariant.CUT_OFF_IS_NOTICED,
          node + " has known no working leader since " + sinceNanos + ", and believes otherwise");
    }
  }
}
