package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node's state that a restart must bring back.
 *
 * @param contents null if they were not copied
 */
record DurableState(Head head, @Nullable Contents contents) {

  record Head(
      EpochState epochState,
      Leadership votedFor,
      boolean intact,
      @Nullable Membership members,
      long appliedThrough,
      long appliedLast) {

    static Head of(NodeState state) {
      return new Head(
          state.epochState(),
          state.votedFor(),
          state.isIntact(),
          state.membership(),
          state.applied().through(),
          state.applied().last());
    }

    /** Whether the two differ at most in their versions. */
    boolean hasPromisesOf(Head other) {
      return epochState.equals(other.epochState)
          && votedFor.equals(other.votedFor)
          && intact == other.intact
          && Objects.equals(members, other.members);
    }
  }

  /**
   * @param entries the newest entry of each key
   */
  record Contents(long lastVersion, List<@Nullable Entry> entries, List<Mutation> receipts) {}

  /** With the contents, unless a snapshot is replacing them. */
  static DurableState of(NodeState state, List<Key> keys) {
    if (!state.isIntact() || state.incoming().isInProgress()) {
      return new DurableState(Head.of(state), null);
    }
    List<@Nullable Entry> entries = new ArrayList<>();
    keys.forEach(key -> entries.add(state.store().newest(key)));
    return new DurableState(
        Head.of(state), new Contents(state.lastVersion(), entries, state.store().copyOfReceipts()));
  }

  /**
   * Describes what the other state lacks or has in excess; null if nothing. It may have tombstones
   * and receipts that this one has dropped.
   */
  @Nullable String differenceTo(NodeState other, List<Key> keys) {
    if (!head.equals(Head.of(other))) {
      return head + " against " + Head.of(other);
    }
    if (contents == null) {
      return null;
    }
    if (contents.lastVersion() != other.lastVersion()) {
      return "last version " + contents.lastVersion() + " against " + other.lastVersion();
    }
    for (int key = 0; key < keys.size(); key++) {
      Entry own = contents.entries().get(key);
      Entry theirs = other.store().newest(keys.get(key));
      if (!Objects.equals(lasting(own), lasting(theirs))) {
        return keys.get(key) + " at " + lasting(own) + " against " + lasting(theirs);
      }
    }
    for (Mutation receipt : contents.receipts()) {
      if (!recognizes(other.store(), receipt)) {
        return "the receipt of " + receipt;
      }
    }
    return null;
  }

  /** What must be kept of an entry; null if nothing, as of a tombstone that may be collected. */
  private @Nullable List<Object> lasting(@Nullable Entry entry) {
    if (entry == null || (entry.isTombstone() && entry.version() <= head.appliedThrough())) {
      return null;
    }
    return List.of(
        entry.revision(),
        entry.expiresAtMillis(),
        entry.graceMillis(),
        String.valueOf(entry.lease()));
  }

  private static boolean recognizes(Store store, Mutation kept) {
    Receipt receipt = Objects.requireNonNull(kept.attributes().receipt());
    if (!(receipt.id() instanceof Sequence sequence)) {
      return store.receipts().find(receipt.id()) != null;
    }
    ClientSlots.LastWrite last = store.clientSlots().find(sequence.slot());
    return sequence.equals(Sequence.HORIZON)
        || (last != null && last.number() >= sequence.number())
        || store.clientSlots().horizonMillis() >= receipt.appendedMillis();
  }
}
