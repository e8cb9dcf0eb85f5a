package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Mutation;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.SerializabilityCheck;
import io.quorate.core.sim.world.Arrival;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.sim.world.ZonePlan;
import io.quorate.core.state.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that a leader sends a write only to a follower that has what the write has read, or gets
 * that in the same append or snapshot, for as long as either could be lost.
 */
final class SourceRules implements Observer {

  private final SimWorld world;
  private final DeliveredReplies replies;

  /**
   * The visible writes that have never been acknowledged in their zones. The loss of a zone can
   * take their sources, even confirmed ones.
   */
  private final Set<ClientWrite> lackingZones = new HashSet<>();

  SourceRules(SimWorld world, DeliveredReplies replies) {
    this.world = world;
    this.replies = replies;
  }

  @Override
  public void onVisible(ClientWrite last) {
    if (requestsZones(last) && !hasQuorum(last)) {
      lackingZones.add(last);
    }
  }

  @Override
  public void onReplyArrived(PeerRequest request, Reply reply, boolean awaited) {
    lackingZones.removeIf(this::hasQuorum);
  }

  private static boolean requestsZones(ClientWrite last) {
    return !last.attempts.isEmpty()
        && last.attempts.stream().allMatch(request -> request.zones > 1);
  }

  private boolean hasQuorum(ClientWrite last) {
    List<SimNode> holders = replies.of(last.ledger).holders(last.revision.version());
    holders.add(last.ledger.leader);
    return holders.size() > last.required && ZonePlan.spannedBy(holders) > 1;
  }

  @Override
  public void onRequestSent(PeerRequest request) {
    if (!(request.message() instanceof Append append)) {
      return;
    }
    Ledger ledger = Objects.requireNonNull(world.oracle.ledger(append.leadership()));
    FollowerRecord follower = Objects.requireNonNull(replies.of(ledger).of(request.receiver()));
    for (Mutation mutation : append.mutations()) {
      ClientWrite write = ledger.get(mutation.version());
      for (SerializabilityCheck.Read read : write.reads) {
        ClientWrite source = read.source();
        if (source != null
            && source.ledger == ledger
            && mayOutlast(write, source)
            && !follower.hasAcknowledged(source.revision.version())
            && append.mutations().stream()
                .noneMatch(each -> each.revision().equals(source.revision))) {
          throw new InvariantViolation(
              Invariant.SENT_WITH_SOURCES, follower + " is sent " + write + " without " + source);
        }
      }
    }
  }

  /** A snapshot may have writes beyond its version, and then must have what those have read. */
  @Override
  public void onReplySent(Arrival arrival, Reply reply) {
    if (!(arrival.message() instanceof SnapshotChunk chunk && chunk.last())
        || reply.verdict() != Reply.Verdict.ACCEPTED) {
      return;
    }
    Ledger ledger = Objects.requireNonNull(world.oracle.ledger(chunk.head().leadership()));
    NodeState state = arrival.receiver().node().state();
    if (state.incoming().isInProgress()
        || !state.epochState().leadership().equals(ledger.leadership)) {
      return;
    }
    for (long version = chunk.head().version() + 1; version <= ledger.appended(); version++) {
      ClientWrite write = ledger.get(version);
      if (heldVersion(state, write) == version) {
        requireSources(arrival.receiver(), write.last());
      }
    }
  }

  private void requireSources(SimNode follower, ClientWrite last) {
    for (SerializabilityCheck.Read read : last.reads) {
      ClientWrite source = read.source();
      if (source != null && source.ledger == last.ledger && mayOutlast(last, source)) {
        long held = heldVersion(follower.node().state(), source);
        if (held > 0 && held < source.revision.version()) {
          throw new InvariantViolation(
              Invariant.SENT_WITH_SOURCES,
              follower + " has a snapshot with " + last + " and without " + source);
        }
      }
    }
  }

  /** Returns 0 if the state has nothing of the write's key. */
  private long heldVersion(NodeState state, ClientWrite write) {
    return state.store().newestVersion(world.oracle.keys.get(write.key));
  }

  private boolean mayOutlast(ClientWrite last, ClientWrite source) {
    if (last.executed ? lackingZones.contains(last) : requestsZones(last)) {
      return true;
    }
    return !SerializabilityCheck.isSafe(last) && !SerializabilityCheck.isSafe(source.last());
  }
}
