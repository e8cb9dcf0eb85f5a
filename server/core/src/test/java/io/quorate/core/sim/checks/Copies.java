package io.quorate.core.sim.checks;

import io.quorate.core.replicate.Followers;
import io.quorate.core.sim.clients.ClientRequest;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.view.FollowerView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Decides whether a leader has reason to give up on the copies of a write. Only acknowledged copies
 * count: a follower that holds the write may be lost before its reply arrives.
 */
public final class Copies {

  private Copies() {}

  /**
   * Whether the followers that have acknowledged the write and the streaming ones cannot give it
   * its quorum and zones, or have failed to for a link timeout, or whether the write may be in the
   * way of a smaller one and needs more than a default write. A leadership that has ended has no
   * followers.
   */
  static boolean isStuck(ClientWrite write) {
    SimNode leader = write.ledger.leader;
    return leader.world().oracle.ledgerOf(leader) != write.ledger
        || leader.nowNanos() - write.appendedNanos > Plan.LINK_TIMEOUT_NANOS
        || (exceedsDefault(write) && (precedesSmaller(write) || precedesFormerDefault(write)))
        || !suffice(nodes(write, write.ledger, /* withStreaming= */ true), write, 1);
  }

  /** Records that a leader checks this request, which its earlier writes must not delay. */
  public static void onProposed(ClientRequest request, Ledger ledger) {
    for (ClientWrite write : ledger.awaitingQuorum) {
      write.precedesSmallerRequest =
          write.precedesSmallerRequest || exceeds(write, request.required, request.zones);
    }
  }

  /** Also looks at the deletes of expired values, and at requests that wait for the log. */
  private static boolean precedesSmaller(ClientWrite write) {
    Ledger ledger = write.ledger;
    return write.precedesSmallerRequest
        || LongStream.rangeClosed(write.revision.version() + 1, ledger.appended())
            .mapToObj(ledger::get)
            .anyMatch(later -> exceeds(write, later.required, later.zones()))
        || ledger.leader.pendingRequests.stream()
            .anyMatch(request -> exceeds(write, request.required, request.zones));
  }

  /** A later write may have had the default quorum before that or the minimum was lowered. */
  private static boolean precedesFormerDefault(ClientWrite write) {
    Ledger ledger = write.ledger;
    return write.last().revision.version() < ledger.appended()
        && ledger.leader.world().oracle.defaults.wasWithinDefault(write);
  }

  private static boolean exceedsDefault(ClientWrite write) {
    SimWorld world = write.ledger.leader.world();
    return exceeds(
        write, world.oracle.defaults.lowest(write.ledger), world.zones.settings().writeZones());
  }

  private static boolean exceeds(ClientWrite write, int required, int zones) {
    return write.required > required || write.zones() > zones;
  }

  /**
   * Whether this current leadership knows of the write's quorum, in its own zones and in at least
   * this many.
   */
  static boolean areAcknowledged(ClientWrite write, Ledger ledger, int zones) {
    return suffice(nodes(write, ledger, /* withStreaming= */ false), write, zones);
  }

  private static boolean suffice(List<SimNode> nodes, ClientWrite write, int zones) {
    return nodes.size() > write.required
        && ZonePlan.spannedBy(nodes) >= Math.max(zones, write.zones());
  }

  /** The leader, and the voters that have acknowledged the write or, if requested, stream. */
  private static List<SimNode> nodes(ClientWrite write, Ledger ledger, boolean withStreaming) {
    SimNode leader = ledger.leader;
    Followers followers = leader.leader().followers();
    List<FollowerView> views = followers.views(leader.nowNanos());
    long version = Math.max(ledger.base, write.last().revision.version());
    List<SimNode> nodes = new ArrayList<>(List.of(leader));
    for (SimNode node : leader.world().nodes) {
      if (node != leader && node.isIn(ledger.members, ledger.members.config().incoming())) {
        int follower = ledger.members.followerOf(ledger.members.find(SimNode.url(node.index)));
        // The leader is held to its own view too, but that can only make the check stricter.
        boolean streams =
            leader.followerCertainlyKeepsUp(follower)
                || followers.isStreaming(follower, leader.nowNanos());
        if (views.get(follower).acknowledgedVersion() >= version || (withStreaming && streams)) {
          nodes.add(node);
        }
      }
    }
    return nodes;
  }
}
