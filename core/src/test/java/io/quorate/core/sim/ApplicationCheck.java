package io.quorate.core.sim;

import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import io.quorate.core.leader.Results;
import io.quorate.core.sim.InvariantViolation.Invariant;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.Entry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Audits the applications of {@link TransactionClients} as their owners would. A forced promotion
 * voids their invariants, and writes with {@code w=0} do not.
 */
final class ApplicationCheck {

  private final SimWorld world;

  ApplicationCheck(SimWorld world) {
    this.world = world;
  }

  /** Checks the results of a batch that gets all keys of the applications. */
  void audit(Ledger ledger, List<Results.Found> found) {
    if (!world.transactionClients.runsApplications || ledger.unclean) {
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

  /**
   * Follows the adds that led to a count. The leader must recognize the retry of each sequenced
   * one.
   */
  private static void requireCountedOnce(ClientWrite newest, ClientSlots slots) {
    Set<Sequence> counted = new HashSet<>();
    for (ClientWrite add = newest; add != null; add = add.reads.get(0).source()) {
      Receipt receipt = add.receipt;
      if (receipt != null && receipt.id() instanceof Sequence sequence) {
        ClientSlots.LastWrite last = slots.find(sequence.slot());
        boolean recognized =
            (last != null && last.number() >= sequence.number())
                || slots.horizonMillis() >= receipt.appendedMillis();
        if (!counted.add(sequence) || !recognized) {
          throw new InvariantViolation(
              Invariant.COUNTED_ONCE, newest + " counts " + add + " twice, or would after a retry");
        }
      }
    }
  }
}
