package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.state.NodeState;
import java.util.HashMap;
import java.util.Map;

/**
 * Derives from the chunks that the simulator has delivered to one incarnation whether its state may
 * be incomplete. Such a state has no vote and cannot be compared with a ledger, so it suspends
 * other checks.
 *
 * <p>A transfer excuses a state only until the state has reached that transfer. A node that calls
 * its state complete earlier is checked earlier. A node that calls it incomplete without an excuse
 * violates an invariant.
 */
final class InstallMonitor {

  /**
   * @param votedFor the leader that sends the snapshot, or the candidacy that pulls it
   */
  private record Transfer(Leadership votedFor, SnapshotHead head) {}

  /** A larger snapshot is installed in place. */
  private final long maxStagedBytes;

  private final String name;

  /** The size of each delivered chunk, by its number. */
  private final Map<Transfer, Map<Integer, Long>> chunkBytes = new HashMap<>();

  /**
   * Per leadership: the newest version in its transfers. Nothing is removed, because a crash can
   * take the state back into a transfer.
   */
  private final Map<Leadership, Long> transferredThrough = new HashMap<>();

  /** The same for the transfers that may be installed in place. */
  private final Map<Leadership, Long> inPlaceThrough = new HashMap<>();

  InstallMonitor(long maxStagedBytes, String name) {
    this.maxStagedBytes = maxStagedBytes;
    this.name = name;
  }

  /** Records a leader's chunk before the state receives it. */
  void onSent(SnapshotChunk chunk, NodeState receiver) {
    SnapshotHead head = chunk.head();
    long newest =
        chunk.mutations().stream().mapToLong(Mutation::version).reduce(head.version(), Math::max);
    transferredThrough.merge(head.leadership(), newest, Math::max);
    if (mayGoInPlace(head.leadership(), chunk, receiver)) {
      inPlaceThrough.put(head.leadership(), transferredThrough.get(head.leadership()));
    }
  }

  /**
   * Records a voter's chunk before the candidate's state receives it. A pull ends when the
   * candidate enters an epoch, at whichever version. A forced promotion may merge states in place.
   */
  void onPulled(Ballot ballot, SnapshotChunk chunk, NodeState receiver) {
    transferredThrough.putIfAbsent(ballot.leadership, 0L);
    if (mayGoInPlace(ballot.leadership, chunk, receiver) || ballot.isForced()) {
      inPlaceThrough.putIfAbsent(ballot.leadership, 0L);
    }
  }

  private boolean mayGoInPlace(Leadership votedFor, SnapshotChunk chunk, NodeState receiver) {
    Map<Integer, Long> chunks =
        chunkBytes.computeIfAbsent(new Transfer(votedFor, chunk.head()), first -> new HashMap<>());
    chunks.put(chunk.number(), Mutation.sizeBytes(chunk.mutations()));
    long deliveredBytes = chunks.values().stream().mapToLong(Long::longValue).sum();
    return chunk.head().isFull()
        || deliveredBytes > maxStagedBytes
        || isBehind(receiver, inPlaceThrough);
  }

  /** Whether the state must hold everything that it has acknowledged. */
  boolean mustBeIntact(NodeState state) {
    return state.isIntact() || !isBehind(state, inPlaceThrough);
  }

  /** Whether the state must be intact, and its store must show only whole writes. */
  boolean mustBeReadable(NodeState state) {
    return (state.isIntact() && !state.store().isPartial()) || !isBehind(state, inPlaceThrough);
  }

  /** Whether the state must be intact, with no snapshot staged beside it. */
  boolean mustBeSettled(NodeState state) {
    return mustBeIntact(state)
        && (!state.incoming().isInProgress() || !isBehind(state, transferredThrough));
  }

  /** Checks that the state has an excuse for what it reports about itself. */
  void check(NodeState state) {
    if ((!state.isIntact() || state.store().isPartial()) && !isBehind(state, inPlaceThrough)) {
      throw violation("is incomplete", state, inPlaceThrough);
    }
    if (state.incoming().isInProgress() && !isBehind(state, transferredThrough)) {
      throw violation("receives a snapshot", state, transferredThrough);
    }
  }

  private static boolean isBehind(NodeState state, Map<Leadership, Long> transfers) {
    Leadership entered = state.epochState().leadership();
    for (Map.Entry<Leadership, Long> transfer : transfers.entrySet()) {
      boolean behind =
          transfer.getKey().equals(entered)
              ? state.appliedVersion() < transfer.getValue()
              : entered.epoch() <= transfer.getKey().epoch();
      if (behind) {
        return true;
      }
    }
    return false;
  }

  private InvariantViolation violation(
      String report, NodeState state, Map<Leadership, Long> transfers) {
    return new InvariantViolation(
        Invariant.INCOMPLETE_ONLY_BY_SNAPSHOT,
        name + " " + report + " at " + state.head() + ", after transfers through " + transfers);
  }
}
