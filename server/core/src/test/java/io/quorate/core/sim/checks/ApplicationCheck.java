package io.quorate.core.sim.checks;

import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.kv.Results;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.TransactionClients;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Audits the applications of {@link TransactionClients} as their owners would. A lost confirmed
 * write voids their invariants for good, and writes with {@code w=0} do not.
 */
final class ApplicationCheck {

  private final SimWorld world;

  ApplicationCheck(SimWorld world) {
    this.world = world;
  }

  /** Checks the results of a batch that gets all keys of the applications. */
  void audit(Ledger ledger, List<Results.Found> found) {
    // Not promised: "With DATA_DIR=none, revisions can repeat". A stale read then passes its check.
    boolean revisionsRepeat = !world.plan.durable() && world.oracle.hasDuplicateEpochs();
    if (!world.transactionClients.runsApplications
        || ledger.mayHaveLostWrites()
        || revisionsRepeat) {
      return;
    }
    world.events.record(SimEvent.APPLICATIONS_AUDITED);
    long total = 0;
    for (Results.Found account : found.subList(0, TransactionClients.ACCOUNTS)) {
      Entry entry = account.entry();
      total += TransactionClients.number(entry == null ? null : entry.value());
    }
    if (total != 0) {
      throw new InvariantViolation(Invariant.TOTAL_OF_TRANSFERS, "the total is " + total);
    }
    if (found.get(TransactionClients.DOCTOR).entry() != null
        && found.get(TransactionClients.DOCTOR + 1).entry() != null) {
      throw new InvariantViolation(Invariant.NO_WRITE_SKEW, "no doctor is on call");
    }
    Entry counter = found.get(TransactionClients.COUNTER).entry();
    if (counter != null && world.plan.durable()) {
      requireCountedOnce(
          world.oracle.require(TransactionClients.COUNTER, counter, "an audit"),
          ledger.leader.node().store().clientSlots());
    }
  }

  /** A node whose count includes an add that may be lost elsewhere must recognize its retry. */
  void checkCounter(Store store, Ledger ledger) {
    Entry counter =
        world.transactionClients.runsApplications
            ? store.newest(world.oracle.keys.get(TransactionClients.COUNTER))
            : null;
    if (counter == null
        || counter.epoch() != ledger.leadership.epoch()
        || counter.version() > ledger.appended()) {
      return;
    }
    ClientWrite add = ledger.get(counter.version());
    while (add != null && add.ledger == ledger && !SerializabilityCheck.isSafe(add)) {
      if (!recognizes(store.clientSlots(), Objects.requireNonNull(add.receipt))) {
        throw new InvariantViolation(
            Invariant.COUNTED_ONCE, add + " is counted without its receipt");
      }
      add = add.reads.get(0).source();
    }
  }

  /** Whether the receipt, if it is of a sequenced write, is covered by these slots. */
  private static boolean recognizes(ClientSlots slots, Receipt receipt) {
    if (!(receipt.id() instanceof Sequence sequence)) {
      return true;
    }
    ClientSlots.LastWrite last = slots.find(sequence.slot());
    return (last != null && last.number() >= sequence.number())
        || slots.horizonMillis() >= receipt.appendedMillis();
  }

  /**
   * Follows the adds that led to a count. The leader must recognize the retry of each sequenced
   * one.
   */
  private static void requireCountedOnce(ClientWrite newest, ClientSlots slots) {
    Set<Sequence> counted = new HashSet<>();
    for (ClientWrite add = newest; add != null; add = add.reads.get(0).source()) {
      Receipt receipt = add.receipt;
      if (receipt != null && receipt.id() instanceof Sequence sequence) {

        if (!counted.add(sequence) || !recognizes(slots, receipt)) {
          throw new InvariantViolation(
              Invariant.COUNTED_ONCE, newest + " counts " + add + " twice, or would after a retry");
        }
      }
    }
  }
}
