package io.quorate.core.sim.checks.rules;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.checks.ClientWrite;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.RetainedBytes;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a state keeps beside its entries: indexes, the tombstone floor, history, receipts.
 */
final class StateRules {

  /** Older writes were checked while they were among the newest. */
  private static final int CHECKED_HISTORY_VERSIONS = 48;

  private final SimWorld world;

  StateRules(SimWorld world) {
    this.world = world;
  }

  void check(NodeState state, String where) {
    checkIndexes(state.store(), where);
    Ledger entered = completeLedgerOf(state);
    if (entered != null) {
      checkTombstoneFloor(state, entered, where);
      checkHistory(state, entered, where);
    }
  }

  /** As {@link #check}, and compares the receipts with all writes so far, which takes longer. */
  void checkWithReceipts(NodeState state, String where) {
    check(state, where);
    Ledger entered = completeLedgerOf(state);
    if (entered != null) {
      world.oracle.idempotency.checkReceipts(state, entered, where);
      world.oracle.sequences.checkCovered(state, entered, where);
      checkLostReceipts(state, entered, where);
    }
  }

  /** The leadership whose state this is; null during a snapshot and after a loss of data. */
  private @Nullable Ledger completeLedgerOf(NodeState state) {
    boolean complete = state.isIntact() && !state.incoming().isInProgress();
    return complete ? world.oracle.ledger(state.epochState().leadership()) : null;
  }

  /** Any node may become the leader, which finds due values and a lease's keys only by index. */
  private void checkIndexes(Store store, String where) {
    long values = 0;
    long tombstones = 0;
    int expiring = 0;
    Map<Key, Set<Key>> attached = new HashMap<>();
    for (Map.Entry<Key, Entry> held : store.entries()) {
      Entry entry = held.getValue();
      tombstones += entry.isTombstone() ? 1 : 0;
      values += entry.isTombstone() ? 0 : 1;
      expiring += entry.expiresAtMillis() != 0 ? 1 : 0;
      Key lease = entry.lease();
      if (lease != null) {
        attached.computeIfAbsent(lease, first -> new HashSet<>()).add(held.getKey());
      }
    }
    requireEqual(expiring, store.expiries().size(), where, "expiry times");
    requireEqual(values, store.keys(), where, "values");
    requireEqual(tombstones, store.tombstones(), where, "tombstones");
    requireEqual(
        tombstones, (long) store.tombstoneList().above(0).size(), where, "collectable tombstones");
    requireEqual(
        RetainedBytes.of(store).entries(),
        store.sizeBytes() - store.receipts().sizeBytes(),
        where,
        "bytes");
    for (Key lease : world.leaseClients.keys) {
      requireEqual(
          attached.getOrDefault(lease, Set.of()),
          new HashSet<>(store.leases().keys(lease)),
          where,
          "keys of a lease");
    }
  }

  private static <T> void requireEqual(T actual, T indexed, String where, String what) {
    if (!actual.equals(indexed)) {
      throw new InvariantViolation(
          Invariant.INDEXES_MATCH,
          where + " has " + actual + " as " + what + ", and counts " + indexed);
    }
  }

  /**
   * The node would send an incremental snapshot without a delete that its floor does not cover, or
   * report a key as absent at a revision before its delete.
   */
  private void checkTombstoneFloor(NodeState state, Ledger entered, String where) {
    long absentAt =
        Math.max(state.epochState().startVersion(), state.store().absentAt(null).version());
    long covered = Math.min(state.tombstoneFloor(), absentAt);
    for (long version = state.appliedVersion(); version > covered; version--) {
      ClientWrite write = entered.inHistory(version);
      if (write != null && state.store().newestVersion(world.oracle.keys.get(write.key)) == 0) {
        throw new InvariantViolation(
            Invariant.FLOOR_COVERS_DELETES,
            where
                + " has nothing of "
                + write
                + ", above its tombstone floor "
                + state.tombstoneFloor()
                + " or the version of its absent keys, "
                + absentAt);
      }
    }
    if (world.oracle.ledgerOf(entered.leader) == entered
        && entered.leader.node().state() == state) {
      checkPendingKeys(state, entered, where);
    }
  }

  /** Without the tombstone, an older write would bring the key back once it is confirmed. */
  private void checkPendingKeys(NodeState state, Ledger led, String where) {
    for (long version = led.confirmedThrough + 1; version <= led.appended(); version++) {
      ClientWrite write = led.get(version);
      if (!write.last().executed
          && state.store().newestVersion(world.oracle.keys.get(write.key)) == 0) {
        throw new InvariantViolation(
            Invariant.FLOOR_COVERS_DELETES,
            where + " has dropped a tombstone over the pending " + write);
      }
    }
  }

  /** Watches, and followers that are behind, get whatever the history has. */
  private void checkHistory(NodeState state, Ledger entered, String where) {
    Backlog backlog = state.history().backlog();
    long last = Math.min(backlog.last(), state.appliedVersion());
    for (long version = Math.max(backlog.first(), last - CHECKED_HISTORY_VERSIONS);
        version <= last;
        version++) {
      ClientWrite write = entered.inHistory(version);
      Key key = backlog.key(version);
      Revision revision = state.history().revisionAt(version);
      boolean matches =
          write == null
              ? key == null || !isLost(revision, entered)
              : write.revision.equals(revision) && world.oracle.keys.get(write.key).equals(key);
      if (!matches) {
        throw new InvariantViolation(
            Invariant.HISTORY_IS_WHOLE,
            where + " has " + key + " @" + revision + " in place of " + write);
      }
    }
  }

  /** A retry would be confirmed by the receipt of a write that an election has dropped. */
  private void checkLostReceipts(NodeState state, Ledger entered, String where) {
    for (Mutation receipt : state.store().copyOfReceipts()) {
      if (!receipt.key().isInternal() && isLost(receipt.revision(), entered)) {
        throw new InvariantViolation(
            Invariant.NO_RECEIPT_WITHOUT_WRITE,
            where + " keeps the " + receipt + ", which was lost");
      }
    }
  }

  /**
   * Whether this is a write of an earlier epoch that the leadership has certainly not inherited.
   */
  private boolean isLost(Revision revision, Ledger entered) {
    if (revision.epoch() >= entered.leadership.epoch()
        || revision.epoch() < entered.partialBatchesBelowEpoch()
        || world.oracle.hasDuplicateEpochs()) {
      return false;
    }
    for (Ledger earlier : world.oracle.ledgers()) {
      if (earlier.leadership.epoch() == revision.epoch()
          && revision.version() > earlier.base
          && revision.version() <= earlier.appended()) {
        ClientWrite write = earlier.get(revision.version());
        Entry inherited = entered.inherited(write.key);
        return inherited == null ? !world.oracle.mayBeAbsent(write) : !write.isCoveredBy(inherited);
      }
    }
    return false;
  }
}
