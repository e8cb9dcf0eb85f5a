package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the rules that make batches serializable. */
final class TransactionMutants {
  private TransactionMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "transaction: a dependent write is sent at once",
            Invariant.SOURCES_SURVIVE,
            "CatchUp.java",
            "writes.barrierOf(write) > follower.acknowledged.through()",
            "false"),
        Mutant.of(
            "transaction: a transfer overtakes the one before",
            Invariant.TOTAL_OF_TRANSFERS,
            "VisibilityOrder.java",
            "transactions.isEmpty() ? null : blocker(write)",
            "write.mutations().size() == 2 ? null : blocker(write)"),
        Mutant.of(
            "transaction: an add travels without the one before",
            Invariant.COUNTED_ONCE,
            "Barriers.java",
            "afterReading(entry, write));",
            "changes.size() == 1 && change.hasSum() ? 0 : afterReading(entry, write));"),
        Mutant.of(
            "transaction: a group skips a missing version",
            Invariant.SOURCES_SURVIVE,
            "DependentWrites.java",
            "write.get(0).version() == covered + 1) { covered = acknowledged.endOfRun(covered",
            "true) { covered = acknowledged.endOfRun(write.get(0).version() - 1"),
        Mutant.of(
            "transaction: a group is split",
            Invariant.SOURCES_SURVIVE,
            "CatchUp.java",
            "outbox.append(follower.index, processOf(follower), group);",
            "for (int i = 0; i < group.size(); ) outbox.append(follower.index,"
                + " processOf(follower), group.subList(i,"
                + " i += 1 + group.get(i).attributes().mutationsAfter()));"),
        Mutant.of(
            "transaction: a source with w=0 counts as safe",
            Invariant.SOURCES_SURVIVE,
            "Barriers.java",
            "Math.min(version, newestWithoutQuorum)",
            "0"),
        Mutant.of(
            "transaction: a write with w=0 is resent without its barrier",
            Invariant.SOURCES_SURVIVE,
            "Barriers.java",
            "if (write.reads().barrier() > 0) { backlog.markDependent(write.version()); }",
            ""),
        Mutant.of(
            "transaction: visible before what it read",
            Invariant.NO_WRITE_SKEW,
            "VisibilityOrder.java",
            "transactions.isEmpty() ? null : blocker(write)",
            "write.mutations().size() == 1 ? null : blocker(write)"),
        Mutant.of(
            "transaction: a pending source is ignored",
            Invariant.SERIALIZABLE,
            "VisibilityOrder.java",
            "write.isTransaction() ? pendingSource(write) : null",
            "null"),
        Mutant.of(
            "transaction: overtaken on a key that it read",
            Invariant.SERIALIZABLE,
            "VisibilityOrder.java",
            "action.accept(read.key());",
            ""),
        Mutant.of(
            "transaction: a blind batch is overtaken",
            Invariant.SERIALIZABLE,
            "Write.java",
            "Mutation.areBatch(mutations) ||",
            "(Mutation.areBatch(mutations) && !reads.all().isEmpty()) ||"),
        Mutant.of(
            "transaction: a stuck write is shown out of order",
            Invariant.SERIALIZABLE,
            "Confirmer.java",
            "rule.allowsRelease(write, minimum) && isNextInOrder(write)",
            "rule.allowsRelease(write, minimum)"),
        Mutant.of(
            "transaction: a retry omits the reads of a stuck write",
            Invariant.RESULTS,
            "Retries.java",
            "? earlier.results",
            "? Results.of(receipt)"),
        Mutant.of(
            "transaction: a retry omits the reads of a pending write",
            Invariant.RESULTS,
            "Retries.java",
            "return write.reads().results();",
            "return Results.of(receipt);"),
        Mutant.of(
            "transaction: a read-only batch sees pending writes",
            Invariant.RESULTS,
            "ReadOnlyBatch.java",
            "store::confirmed",
            "store::newest"),
        Mutant.of(
            "transaction: a read-only batch sees expired values",
            Invariant.EXPIRY,
            "ReadOnlyBatch.java",
            "!expired.isEmpty()",
            "false"),
        Mutant.of(
            "transaction: a get beside a write misses pending writes",
            Invariant.RESULTS,
            "Proposer.java",
            "store::newest",
            "store::confirmed"),
        Mutant.of(
            "if_value: any value of the same length matches",
            Invariant.CONDITIONS,
            "Condition.java",
            "value.equals(ByteBuffer.wrap(current))",
            "value.remaining() == current.length"),
        Mutant.of(
            "if_value: an absent key has the empty value",
            Invariant.CONDITIONS,
            "Condition.java",
            "(current != null && value.equals(ByteBuffer.wrap(current)))",
            "value.equals(ByteBuffer.wrap(current == null ? new byte[0] : current))"),
        Mutant.of(
            "if_value: no value matches",
            Invariant.CONDITIONS,
            "Condition.java",
            "value.equals(ByteBuffer.wrap(current))",
            "value.array() == current"),
        Mutant.of(
            "ttl_if_new: a new counter never expires",
            Invariant.EXPIRY,
            "Change.java",
            "add.ttlIfNewMillis()",
            "0"),
        Mutant.of(
            "ttl_if_new: every add extends the counter",
            Invariant.EXPIRY,
            "Change.java",
            "newest == null || newest.isTombstone()",
            "newest == null || newest.isTombstone() || add.ttlIfNewMillis() > 0"),
        Mutant.of(
            "transaction: a counter wraps around",
            Invariant.RESULTS,
            "Operation.java",
            "return amount > 0 ?",
            "return true ? false : amount > 0 ?"),
        Mutant.of(
            "transaction: a condition fails for a write that may be lost",
            Invariant.CONDITIONS,
            "HeldRefusal.java",
            "pending.covering(seen.seenVersion()) == null",
            "true"));
  }
}
