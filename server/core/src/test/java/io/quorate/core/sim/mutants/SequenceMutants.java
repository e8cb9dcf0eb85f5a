package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults in the deduplication of sequenced writes. */
final class SequenceMutants {

  private SequenceMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a sequenced retry is applied again",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "last.number() == sequence.number()",
            "last.number() < 0"),
        Mutant.of(
            "a superseded sequenced write is applied",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "last.number() > sequence.number()",
            "last.number() < 0"),
        Mutant.of(
            "a sequenced write below the horizon is applied",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "sentMillis <= slots.horizonMillis()",
            "sentMillis < slots.horizonMillis()"),
        Mutant.of(
            "a sequenced write from the future is applied",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "sentMillis > acceptedMillis + MAX_AHEAD_MILLIS",
            "sentMillis < 0"),
        Mutant.of(
            "a sequenced receipt ignores the client's time",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "timeMillis = Math.max(timeMillis, idempotency.timeMillis());",
            ""),
        Mutant.of(
            "a sequenced receipt is dated before the previous one",
            Invariant.SEQUENCES,
            "Deduplicator.java",
            "timeMillis = Math.max(timeMillis, previous.timeMillis());",
            ""),
        Mutant.of(
            "a dropped sequence leaves the horizon unchanged",
            Invariant.SEQUENCES,
            "ClientSlots.java",
            "raiseHorizon(oldest.timeMillis(), oldest.version);",
            ""),
        Mutant.of(
            "a late sequenced receipt replaces a newer one",
            Invariant.SEQUENCES,
            "ClientSlots.java",
            "mutation.version() > held.version",
            "mutation.version() > 0"),
        Mutant.of(
            "snapshots omit the horizon of sequences",
            Invariant.SEQUENCES,
            "ClientSlots.java",
            "horizonVersion > sinceVersion",
            "horizonVersion < 0"),
        Mutant.of(
            "snapshots omit sequenced receipts",
            Invariant.SEQUENCES,
            "SnapshotReader.java",
            "store.clientSlots().copy(head.since()).forEach(round::addReceipt);",
            ""),
        Mutant.of(
            "checkpoints omit sequenced receipts",
            Invariant.SEQUENCES,
            "Store.java",
            "all.addAll(clientSlots.copy(0));",
            ""),
        Mutant.of(
            "sequenced writes count as idempotency keys",
            Invariant.SEQUENCES,
            "Admission.java",
            " || idempotency.id() instanceof Sequence",
            ""),
        Mutant.of(
            "the sequenced receipt of a lost write survives",
            Invariant.SEQUENCES,
            "IncomingSnapshot.java",
            "state.store().clientSlots().clear();",
            ""),
        Mutant.of(
            "sequenced receipts exceed their limit",
            Invariant.LIMITS,
            "ClientSlots.java",
            "while (bySlot.size() + extraSlots > limit)",
            "while (bySlot.size() + extraSlots > limit + 1)"));
  }
}
