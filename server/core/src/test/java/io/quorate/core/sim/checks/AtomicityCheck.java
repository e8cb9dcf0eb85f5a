package io.quorate.core.sim.checks;

import io.quorate.core.data.Mutation;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Append;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.store.Entry;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a batch is atomic in messages, in each node's state and in confirmed reads, between
 * any two steps.
 */
public final class AtomicityCheck {

  private final Oracle oracle;

  AtomicityCheck(Oracle oracle) {
    this.oracle = oracle;
  }

  /** Checks that an append contains only complete batches. */
  public void sent(Append append) {
    Ledger ledger = oracle.ledger(append.leadership());
    List<Mutation> mutations = append.mutations();
    int remaining = 0;
    for (Mutation mutation : mutations) {
      ClientWrite write = ledger == null ? null : ledger.get(mutation.version());
      if (write == null) {
        throw new InvariantViolation(
            Invariant.ONLY_WHAT_WAS_WRITTEN, "sent, not appended: " + mutation);
      }
      int position = write.batch.indexOf(write);
      if (position == 0 && remaining == 0) {
        remaining = write.batch.size();
      }
      if (remaining + position != write.batch.size()) {
        throw new InvariantViolation(
            Invariant.BATCH_ATOMICITY, write + " is sent alone: " + mutations);
      }
      remaining--;
    }
    if (remaining != 0) {
      throw new InvariantViolation(
          Invariant.BATCH_ATOMICITY, "the end of a write is missing: " + mutations);
    }
  }

  /** Checks the confirmed state of a serving leader. */
  void confirmed(Leader leader, Ledger ledger) {
    checkVisible(
        ledger.leadership + " confirmed",
        key -> leader.store().confirmed(oracle.keys.get(key)),
        ledger,
        ledger.base);
  }

  /**
   * Checks that if part of one of this leadership's batches above the given version is visible,
   * then all of it is visible or superseded.
   *
   * @param entries the visible entry of each key
   */
  void checkVisible(String where, IntFunction<@Nullable Entry> entries, Ledger ledger, long above) {
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry entry = entries.apply(key);
      if (entry != null
          && entry.epoch() == ledger.leadership.epoch()
          && entry.version() > above
          && entry.version() <= ledger.appended()) {
        require(where, ledger.get(entry.version()), entries);
        oracle.leases.held(where, ledger.get(entry.version()), entries);
        oracle.serial.held(where, ledger.get(entry.version()).last(), entries);
      }
    }
  }

  /** Checks that each batch that a new leadership inherited is complete. */
  void inherited(Ledger begun) {
    if (oracle.hasDuplicateEpochs()) {
      return;
    }
    long sinceEpoch = begun.partialBatchesBelowEpoch();
    for (int key = 0; key < oracle.keys.size(); key++) {
      Entry entry = begun.inherited(key);
      if (entry != null && entry.epoch() >= sinceEpoch) {
        String where = begun.leadership + " at its start";
        ClientWrite write = oracle.require(key, entry, "the inherited state");
        require(where, write, begun::inherited);
        if (write.ledger.sharesBranchWith(begun)) {
          oracle.serial.inherited(where, write.last(), begun::inherited);
        }
      }
    }
  }

  private void require(String where, ClientWrite write, IntFunction<@Nullable Entry> entries) {
    if (write.batch.size() == 1) {
      return;
    }
    for (ClientWrite other : write.batch) {
      Entry entry = entries.apply(other.key);
      if (entry == null ? !oracle.mayBeAbsent(other) : !other.isCoveredBy(entry)) {
        throw new InvariantViolation(
            Invariant.BATCH_ATOMICITY,
            where
                + " shows "
                + write
                + " and not "
                + other
                + ", but "
                + (entry == null ? null : entry.revision()));
      }
    }
  }
}
