package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.message.Append;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a process offers its data to local reads and to watches only as far as the messages
 * of its current leader allow.
 */
final class FollowerRules implements Observer {

  /** What has reached one process, and what it has offered so far. */
  private static final class ProcessRecord {

    /** For each leadership, the highest version that it has announced as confirmed. */
    final Map<Leadership, Long> confirmed = new HashMap<>();

    /** For each leadership, its lowest last version in a heartbeat that named this process. */
    final Map<Leadership, Long> toCatchUp = new HashMap<>();

    boolean hasServedReads;
    long published;
    long historyRestarts = -1;
  }

  private final SimWorld world;
  private final Map<SimNode, ProcessRecord> processes = new HashMap<>();

  FollowerRules(SimWorld world) {
    this.world = world;
  }

  private ProcessRecord processOf(SimNode node) {
    return Objects.requireNonNull(processes.get(node));
  }

  @Override
  public void onStarted(SimNode node) {
    processes.put(node, new ProcessRecord());
  }

  @Override
  public void onRequestArrived(Arrival arrival) {
    ProcessRecord process = processOf(arrival.receiver());
    if (arrival.message() instanceof Append append) {
      process.confirmed.merge(append.leadership(), append.confirmedVersion(), Math::max);
    } else if (arrival.message() instanceof LeaderHeartbeat heartbeat) {
      LeaderHeartbeat.Progress progress = heartbeat.progress();
      process.confirmed.merge(heartbeat.leadership(), progress.confirmedVersion(), Math::max);
      if (heartbeat.process().equals(arrival.receiver().node().process())) {
        process.toCatchUp.merge(heartbeat.leadership(), progress.lastVersion(), Math::min);
      }
    }
  }

  @Override
  public void onHeartbeatHandled(
      SimNode node, LeaderHeartbeat heartbeat, long sentMillis, long beforeMillis) {
    long believed = node.node().view().confirmedVersion();
    if (node.node().state().votedFor().equals(heartbeat.leadership())
        && believed > processOf(node).confirmed.getOrDefault(heartbeat.leadership(), 0L)) {
      throw new InvariantViolation(
          Invariant.PUBLISHED_AS_ANNOUNCED,
          node + " takes version " + believed + " as confirmed by " + heartbeat.leadership());
    }
  }

  @Override
  public void onStep(SimNode node) {
    ProcessRecord process = processOf(node);
    checkPublished(node, process);
    if (node.node().isCaughtUp()) {
      checkLocalReads(node, process);
    }
  }

  /** A restart of the history moves the feed to the history's start, which publishes nothing. */
  private void checkPublished(SimNode node, ProcessRecord process) {
    NodeState state = node.node().state();
    long published = state.store().confirmedThrough().version();
    if (published > process.published
        && published >= state.history().backlog().first()
        && state.history().restarts() == process.historyRestarts) {
      Leadership entered = state.epochState().leadership();
      Ledger ledger = world.oracle.ledger(entered);
      boolean hasServed = ledger != null && ledger.leader == node && ledger.served;
      if (!hasServed && published > process.confirmed.getOrDefault(entered, 0L)) {
        throw new InvariantViolation(
            Invariant.PUBLISHED_AS_ANNOUNCED,
            node
                + " offers version "
                + published
                + " to watches, which "
                + entered
                + " has not confirmed");
      }
    }
    process.published = published;
    process.historyRestarts = state.history().restarts();
  }

  private static void checkLocalReads(SimNode node, ProcessRecord process) {
    NodeState state = node.node().state();
    Membership members = state.membership();
    boolean isAlone = members != null && members.config().size() == 1 && members.isVoter();
    long needed = process.toCatchUp.getOrDefault(state.epochState().leadership(), Long.MAX_VALUE);
    if (!state.isIntact()
        || (!process.hasServedReads && !isAlone && state.appliedVersion() < needed)) {
      throw new InvariantViolation(
          Invariant.READS_AFTER_CATCH_UP, node + " serves local reads at " + state.head());
    }
    process.hasServedReads = true;
  }
}
