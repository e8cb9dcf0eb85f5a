package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.replicate.Followers;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that a leader relies only on read leases that it has been given, counted from when it
 * requested them, and from enough voters.
 */
final class ReadLeaseRules implements Observer {

  private final SimWorld world;
  private final DeliveredReplies replies;

  /** The processes without data that each leader has begun to refill. */
  private final Map<Ledger, Set<ProcessIdentity>> admitted = new HashMap<>();

  ReadLeaseRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onTick(SimNode node) {
    LeaderRecord leader = world.plan.durable() ? replies.ofLeader(node) : null;
    if (leader == null) {
      return;
    }

    Followers believed = node.leader().followers();
    for (int count = 1; count <= leader.voters.size(); count++) {
      if (believed.readLeaseUntilNanos(count) > leader.readLeaseUntilNanos(count)) {
        throw violation(node + " overestimates the read leases of " + count + " voters");
      }
    }
    for (int index = 0; index < leader.followers.size(); index++) {
      FollowerRecord follower = leader.followers.get(index);
      if (believed.hasRespondedSince(index, follower.followedNanos + 1)) {
        throw violation(node + " overestimates for how long " + follower + " has followed it");
      }
    }
    int quorum = leader.blockingQuorum(leader.minimum());
    if (node.leader().contact().readableUntilNanos() > leader.readLeaseUntilNanos(quorum)) {
      throw violation(node + " reads beyond the read leases of " + quorum + " voters");
    }
  }

  /**
   * A node that has lost its data may have voted for a successor. That vote has expired, and the
   * successor has failed, if enough others follow the leader a read lease after the node's return.
   * A forced leader may lack those others, but only until it serves. The node enters the epoch with
   * the last chunk, so the leader must have had that evidence at some point of the transfer.
   */
  @Override
  public void onRequestSent(PeerRequest request) {
    if (!(request.message() instanceof SnapshotChunk chunk) || !world.plan.durable()) {
      return;
    }
    LeaderRecord leader = Objects.requireNonNull(replies.ofLeader(request.sender()));
    Ledger ledger = leader.ledger;
    FollowerRecord empty = Objects.requireNonNull(leader.of(request.receiver()));
    Set<ProcessIdentity> processes = admitted.computeIfAbsent(ledger, first -> new HashSet<>());
    if (!empty.uninitialised || processes.contains(chunk.process())) {
      return;
    }
    long expiryNanos = empty.processSinceNanos + world.plan.readLeaseNanos();
    int following =
        leader.countVoters(voter -> voter != empty && voter.followedNanos >= expiryNanos);
    if (following >= leader.blockingQuorum(leader.minimum())
        || isFounder(request.receiver().monitorOf(chunk.process()), ledger)
        || (ledger.ballot.isForced() && ledger.servingSinceNanos >= world.timeline.nowNanos())) {
      processes.add(chunk.process());
    } else if (chunk.last()) {
      throw new InvariantViolation(
          Invariant.REFILLED_AFTER_ITS_VOTES,
          ledger.leadership
              + " refills "
              + empty
              + ", though only "
              + following
              + " voters have followed it since");
    }
  }

  private static boolean isFounder(NodeMonitor process, Ledger ledger) {
    return ledger.base == 0 && process.hasSentVote(ledger.leadership);
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.READ_LEASE_WAS_GIVEN, what);
  }
}
