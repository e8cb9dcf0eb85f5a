package io.quorate.core.sim;

import io.quorate.core.data.Sequence;
import io.quorate.core.leader.Results;
import io.quorate.core.sim.InvariantViolation.Invariant;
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
      requireCountedOnce(world.oracle.require(TransactionClients.COUNTER, counter, "an audit"));
    }
  }

  /** Follows the adds that led to a count. Only sequences are remembered for ever. */
  private static void requireCountedOnce(ClientWrite newest) {
    Set<Sequence> counted = new HashSet<>();
    for (ClientWrite add = newest; add != null; add = add.reads.get(0).source()) {
      if (add.sequence != null && !counted.add(add.sequence)) {
        throw new InvariantViolation(Invariant.COUNTED_ONCE, newest + " counts " + add + " twice");
      }
    }
  }
}
