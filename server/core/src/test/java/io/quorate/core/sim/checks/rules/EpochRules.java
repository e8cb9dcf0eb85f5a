package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Append;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that a node acts only for the leadership of its latest vote, and only as the process that
 * a request names.
 */
final class EpochRules implements Observer {

  private final SimWorld world;

  /** The leaderships to which a follower has replied that it is in a later epoch. */
  private final Set<Leadership> refused = new HashSet<>();

  EpochRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onRequestSent(PeerRequest request) {
    Leadership own = request.leadership();
    Leadership votedFor = request.sender().node().state().votedFor();
    if (world.plan.durable()
        && own.epoch() > 0
        && votedFor.epoch() >= own.epoch()
        && !votedFor.equals(own)) {
      throw new InvariantViolation(
          Invariant.SUPERSEDED_STOPS,
          request.sender() + " has voted for " + votedFor + ", and sends " + request.message());
    }
  }

  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      return;
    }
    if (arrival.message() instanceof Append append) {
      requireAddressee(arrival, append.process(), reply.votedFor());
    } else if (arrival.message() instanceof SnapshotChunk chunk) {
      requireAddressee(arrival, chunk.process(), reply.votedFor());
    }
  }

  @Override
  public void onStateSent(Arrival arrival, SnapshotChunk chunk) {
    requireAddressee(arrival, ((Pull) arrival.message()).process(), arrival.votedFor());
  }

  private static void requireAddressee(
      Arrival arrival, ProcessIdentity named, Leadership votedFor) {
    if (!named.equals(arrival.receiver().node().process())
        || !votedFor.equals(arrival.request().leadership())) {
      throw new InvariantViolation(
          Invariant.ONLY_THE_ADDRESSEE,
          arrival.receiver() + " has voted for " + votedFor + ", and accepts " + arrival.message());
    }
  }

  @Override
  public void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {
    if (awaited
        && request.message() instanceof LeaderHeartbeat heartbeat
        && heartbeat.elected()
        && reply.votedFor().epoch() > heartbeat.leadership().epoch()
        && request.receiver().isIn(request.members(), request.members().config().incoming())) {
      refused.add(heartbeat.leadership());
    }
  }

  @Override
  public void onStep(SimNode node) {
    Ledger ledger = world.oracle.ledgerOf(node);
    if (ledger == null || !world.plan.durable()) {
      return;
    }
    if (!node.node().state().votedFor().equals(ledger.leadership)
        || refused.contains(ledger.leadership)) {
      throw new InvariantViolation(
          Invariant.SUPERSEDED_STOPS,
          node + " knows a later epoch, and leads " + ledger.leadership);
    }
  }
}
