package io.quorate.core.sim;

import io.quorate.core.sim.InvariantViolation.Invariant;
import io.quorate.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks the writes that were confirmed with several zones, and destroys a zone to test them. */
final class ZoneCheck {

  private static final long MAX_RECOVERY_NANOS = 160 * Plan.LINK_TIMEOUT_NANOS;

  private final SimWorld world;
  private final List<ClientWrite> promised = new ArrayList<>();

  ZoneCheck(SimWorld world) {
    this.world = world;
  }

  /** A seed that destroys a zone counts no copies here, so that the loss itself is the check. */
  void onConfirmed(ClientRequest request, ClientWrite write) {
    Ledger ledger = world.oracle.ledgerOf(request.node);
    if (request.zones == 1 || ledger == null) {
      return;
    }
    world.events.record(SimEvent.CONFIRMED_IN_ZONES);
    if (!world.zones.destroyed().isEmpty()) {
      promised.add(write);
      return;
    }
    Set<String> zones = new TreeSet<>(Set.of(request.node.zone()));
    for (NodeMonitor process : ledger.known) {
      if (process != null
          && ledger.isVoter(process)
          && (process.covers(write) || hasMovedOn(process, ledger))) {
        zones.add(world.nodes.get(process.node).zone());
      }
    }
    zones.remove("");
    if (zones.size() < request.zones) {
      throw new InvariantViolation(
          Invariant.ZONES_REACHED,
          request + " confirmed with zones=" + request.zones + ", and held in " + zones);
    }
  }

  /** Whether a snapshot may have replaced what the process acknowledged to this leadership. */
  private static boolean hasMovedOn(NodeMonitor process, Ledger ledger) {
    NodeState state = process.durableState();
    return ledger.processes.contains(process)
        && (!state.isIntact() || !state.epochState().leadership().equals(ledger.leadership));
  }

  /**
   * Destroys the planned zone with its disks, and checks the leader that the others end up with.
   * The {@link Operator} forces a promotion if too few are left. Then empty machines take the
   * zone's place.
   *
   * @param aftermathNanos how long messages from the zone may still arrive
   */
  void destroyZone(long aftermathNanos) {
    String zone = world.zones.destroyed();
    List<SimNode> lost = world.nodes.stream().filter(node -> node.zone().equals(zone)).toList();
    List<SimNode> left = world.nodes.stream().filter(node -> !lost.contains(node)).toList();
    if (promised.isEmpty()) {
      return;
    }
    world.trace(() -> "zone " + zone + " is destroyed");
    lost.forEach(SimNode::destroy);
    world.timeline.runFor(aftermathNanos);
    promised.removeIf(write -> isOnlyOnNodesBeingRefilled(write, left));

    SimNode leader = awaitLeader(left);
    for (ClientWrite write : promised) {
      if (!leader.monitor().covers(write)) {
        throw new InvariantViolation(
            Invariant.ZONE_LOSS_SURVIVED,
            leader + " leads without " + write + " after the loss of " + zone);
      }
    }
    world.events.record(
        leader.leader().settings().forced() ? SimEvent.ZONE_LOST_AND_FORCED : SimEvent.ZONE_LOST);
    lost.forEach(SimNode::replace);
  }

  /** The exception in docs/zones.md: a node counts as empty while a snapshot replaces its data. */
  private static boolean isOnlyOnNodesBeingRefilled(ClientWrite write, List<SimNode> nodes) {
    List<NodeMonitor> holders =
        nodes.stream().map(SimNode::monitor).filter(node -> node.covers(write)).toList();
    return !holders.isEmpty() && holders.stream().noneMatch(node -> node.durableState().isIntact());
  }

  private SimNode awaitLeader(List<SimNode> nodes) {
    long endNanos = world.timeline.nowNanos() + MAX_RECOVERY_NANOS;
    while (world.timeline.nowNanos() < endNanos) {
      for (SimNode node : nodes) {
        if (node.isRunning() && node.node().role().isLeader()) {
          return node;
        }
      }
      world.timeline.runFor(Plan.TICK_NANOS);
    }
    throw new InvariantViolation(Invariant.ELECTED, "no leader among " + nodes);
  }
}
