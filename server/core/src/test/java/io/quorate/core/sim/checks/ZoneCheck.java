package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.faults.Operator;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Checks the writes that were confirmed with several zones, and destroys a zone to test them. */
public final class ZoneCheck {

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
          && (process.covers(write) || wasTakenByForce(process, ledger))) {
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

  /**
   * Whether the process has acknowledged writes to this leadership, and then followed one that may
   * lack them. Not promised: "A forced promotion can lose any write that only the missing nodes
   * hold", and "In memory, there can be two leaders".
   */
  private boolean wasTakenByForce(NodeMonitor process, Ledger ledger) {
    return ledger.processes.contains(process)
        && !process.durableState().votedFor().equals(ledger.leadership)
        && world.oracle.ledgers().stream().anyMatch(other -> !other.sharesBranchWith(ledger));
  }

  /**
   * Destroys the planned zone with its disks, and checks the leader that the others end up with.
   * The {@link Operator} forces a promotion if too few are left. Then empty machines take the
   * zone's place.
   *
   * @param aftermathNanos how long messages from the zone may still arrive
   */
  public void destroyZone(long aftermathNanos) {
    String zone = world.zones.destroyed();
    List<SimNode> lost = world.nodes.stream().filter(node -> node.zone().equals(zone)).toList();
    List<SimNode> left = world.nodes.stream().filter(node -> !lost.contains(node)).toList();
    if (promised.isEmpty()) {
      return;
    }
    awaitInstall(left);
    world.trace(() -> "zone " + zone + " is destroyed");
    lost.forEach(SimNode::destroy);
    world.timeline.runFor(aftermathNanos);
    if (promised.stream().anyMatch(write -> isOnlyOnIncompleteNodes(write, left))) {
      world.events.record(SimEvent.ZONE_LOST_DURING_INSTALL);
    }

    SimNode leader = awaitLeader(left);
    for (ClientWrite write : promised) {
      if (!leader.monitor().covers(write)) {
        throw new InvariantViolation(
            Invariant.ZONE_LOSS_SURVIVED,
            leader + " leads without " + write + " after the loss of " + zone);
      }
    }
    Ballot ballot = Objects.requireNonNull(world.oracle.ledgerOf(leader)).ballot;
    world.events.record(
        ballot.isWithoutQuorum() ? SimEvent.ZONE_LOST_AND_FORCED : SimEvent.ZONE_LOST);
    lost.forEach(SimNode::replace);
  }

  /**
   * Gives the nodes that are behind some time to begin their snapshots, which is the worst moment.
   */
  private void awaitInstall(List<SimNode> nodes) {
    long endNanos = world.timeline.nowNanos() + 2 * Plan.LINK_TIMEOUT_NANOS;
    boolean waits = world.randomFor("zone lost during an install").nextBoolean();
    while (waits
        && world.timeline.nowNanos() < endNanos
        && nodes.stream().allMatch(node -> node.monitor().durableState().isIntact())) {
      world.timeline.step();
    }
  }

  private static boolean isOnlyOnIncompleteNodes(ClientWrite write, List<SimNode> nodes) {
    List<NodeMonitor> holders =
        nodes.stream().map(SimNode::monitor).filter(node -> node.covers(write)).toList();
    return !holders.isEmpty() && holders.stream().noneMatch(NodeMonitor::mustBeDurablyIntact);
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
