package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.SerializabilityCheck;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.PeerRequest;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a leader's snapshot keeps up with the writes that come while it is sent, also across
 * interruptions. Through the newest version in it, it must have the keys of each batch, and the
 * unconfirmed writes that were read. The check reads the chunks as they leave, so it does not
 * depend on which of those keys a later write has replaced, or an append has delivered.
 */
final class SnapshotRules implements Observer {

  private record Attempt(Leadership leadership, SimNode receiver, long number) {}

  private final SimWorld world;

  /** For each snapshot, the newest version that was sent of each key. */
  private final Map<Attempt, long[]> sentVersions = new HashMap<>();

  /** When each write became visible, in simulated time. */
  private final Map<ClientWrite, Long> visibleNanos = new HashMap<>();

  SnapshotRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onVisible(ClientWrite last) {
    visibleNanos.put(last, world.timeline.nowNanos());
  }

  @Override
  public void onRequestSent(PeerRequest request) {
    if (!(request.message() instanceof SnapshotChunk chunk) || chunk.head().everyWrite()) {
      return;
    }
    long[] sent =
        sentVersions.computeIfAbsent(
            new Attempt(request.leadership(), request.receiver(), chunk.head().attempt()),
            first -> new long[world.oracle.keys.size()]);
    for (Mutation mutation : chunk.mutations()) {
      if (!mutation.attributes().receiptOnly()) {
        int key = world.oracle.keys.indexOf(mutation.key());
        sent[key] = Math.max(sent[key], mutation.version());
      }
    }
    if (chunk.last()) {
      world.oracle.observeAppended(request.sender());
      Ledger ledger = Objects.requireNonNull(world.oracle.ledger(request.leadership()));
      check(ledger, request.receiver(), chunk.head().version(), sent);
    }
  }

  private void check(Ledger ledger, SimNode receiver, long snapshotVersion, long[] sent) {
    long newest = Arrays.stream(sent).max().orElse(0);
    for (long version = snapshotVersion + 1; version <= newest; version++) {
      ClientWrite write = ledger.get(version);
      if (write.batch.size() > 1) {
        requireSent(write, receiver, sent, "the rest of its batch");
      }
      for (SerializabilityCheck.Read read : write.reads) {
        ClientWrite source = read.source();
        if (source != null
            && source.ledger == ledger
            && source.revision.version() > snapshotVersion
            && couldBeLostWhenRead(source, write)) {
          requireSent(source, receiver, sent, write + ", which has read it,");
        }
      }
    }
  }

  private boolean couldBeLostWhenRead(ClientWrite source, ClientWrite reader) {
    return source.required == 0
        || visibleNanos.getOrDefault(source.last(), Long.MAX_VALUE) > reader.appendedAtNanos;
  }

  /** The tombstone of a delete may be gone, once the receiver has acknowledged that. */
  private boolean mayHaveDeleted(SimNode receiver, ClientWrite write) {
    long acknowledged = world.network.highestReported(receiver.index, write.ledger.leader.index);
    return write.ledger.ofKey(write.key).stream()
        .filter(ClientWrite::isDelete)
        .mapToLong(delete -> delete.revision.version())
        .anyMatch(version -> version >= write.revision.version() && version <= acknowledged);
  }

  private void requireSent(ClientWrite write, SimNode receiver, long[] sent, String dependent) {
    if (sent[write.key] < write.revision.version() && !mayHaveDeleted(receiver, write)) {
      throw new InvariantViolation(
          Invariant.SNAPSHOT_KEEPS_UP,
          "a snapshot lacks " + write + ", although " + dependent + " may be in it");
    }
  }
}
