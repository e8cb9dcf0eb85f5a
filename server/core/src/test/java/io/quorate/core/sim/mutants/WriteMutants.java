package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of expiry, batches and idempotent retries. */
final class WriteMutants {

  private WriteMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "values expire early",
            Invariant.EXPIRY,
            "Expirer.java",
            List.of(
                "due(clock.millis(nowNanos),",
                "due(clock.millis(nowNanos) + 3,",
                "hasExpired(value, clock.millis(nowNanos))",
                "hasExpired(value, clock.millis(nowNanos) + 3)")),
        Mutant.of(
            "values never expire",
            Invariant.CONVERGENCE,
            "Expirer.java",
            "expiries().due(clock.millis(nowNanos), maxKeys)",
            "expiries().due(clock.millis(nowNanos), 0)"),
        Mutant.of(
            "a replaced value's expiry stays scheduled",
            Invariant.EXPIRY,
            "Expiries.java",
            "strict.remove(removed.expiresAtMillis(), slot);",
            "strict.size();"),
        Mutant.of(
            "the leader's clock stops",
            Invariant.EXPIRY,
            "ClusterClock.java",
            "return anchorMillis + (nowNanos - anchorNanos) / NANOS_PER_MILLI;",
            "return anchorMillis + nowNanos - nowNanos;"),
        Mutant.of(
            "a new leader uses its own wall clock",
            Invariant.EXPIRY,
            "ClusterClock.java",
            "poll(nowNanos); certain = true;",
            "    set(wall.millis(nowNanos), nowNanos);\n    certain = true;"),
        Mutant.of(
            "the saved cluster time is ignored at a restart",
            Invariant.CONVERGENCE,
            "ClusterClock.java",
            "set(wall.millis(nowNanos) + estimate.aheadMillis(), nowNanos);",
            "set(wall.millis(nowNanos), nowNanos);"),
        Mutant.of(
            "a value is deleted with no quorum",
            Invariant.EXPIRY,
            "Proposer.java",
            "return value.required() == 0",
            "return value.required() >= 0"),
        Mutant.of(
            "an expiry time is lost in a snapshot",
            Invariant.ONLY_WHAT_WAS_WRITTEN,
            "SnapshotReader.java",
            "newest.toMutation(key) : null;",
            "new Mutation(key, newest.value(), newest.epoch(), newest.version()) : null;"),
        Mutant.of(
            "an expiry time is lost when its write is appended",
            Invariant.EXPIRY,
            "Mutations.java",
            "ttlMillis == 0 ? 0 : timeMillis + ttlMillis;",
            "0;"),
        Mutant.of(
            "a batch is sent to a follower in parts",
            Invariant.BATCH_ATOMICITY,
            "CatchUp.java",
            "outbox.append(follower.index, processOf(follower), write);",
            "write.forEach(each -> outbox.append(follower.index, processOf(follower), "
                + "List.of(each)));"),
        Mutant.of(
            "a follower logs the mutations of a batch separately",
            Invariant.BATCH_ATOMICITY,
            "NodeState.java",
            "applied.through()); disk.storedBatch(write);",
            "applied.through());\n      write.forEach(disk::stored);"),
        Mutant.of(
            "a leader logs the mutations of a batch separately",
            Invariant.BATCH_ATOMICITY,
            "NodeState.java",
            "} else { disk.storedBatch(write);",
            "    } else {\n      write.forEach(disk::stored);"),
        Mutant.of(
            "a follower applies only the last mutation of a batch",
            Invariant.BATCH_ATOMICITY,
            "NodeState.java",
            "apply(write); begin = end;",
            "apply(write.subList(write.size() - 1, write.size())); begin = end;"),
        Mutant.of(
            "only the last mutation of a batch is confirmed",
            Invariant.BATCH_ATOMICITY,
            "AppendedWrites.java",
            "store.confirmBatch(write.batch);",
            "store.confirm(write.last());"),
        Mutant.of(
            "an incremental snapshot is visible before it is complete",
            Invariant.BATCH_ATOMICITY,
            "IncomingSnapshot.java",
            "      arriving.stage(mutation);\n",
            "      arriving.stage(mutation);\n      state.store().apply(mutation);\n"),
        Mutant.of(
            "a snapshot contains part of a concurrent batch",
            Invariant.BATCH_ATOMICITY,
            "SnapshotReader.java",
            "for (Key key : keysToReread) {",
            "      for (Key key : Set.<Key>of()) {"),
        Mutant.of(
            "a snapshot too large to stage leaves the state marked complete",
            Invariant.BATCH_ATOMICITY,
            "IncomingSnapshot.java",
            "state.setIntact(false); arriving.putStaged(state.store());",
            "    arriving.putStaged(state.store());"),
        Mutant.of(
            "the receipt of a skipped mutation is not kept",
            Invariant.IDEMPOTENCY,
            "NodeState.java",
            "recordSeen(mutation); if (newer || mutation.attributes().receipt() != null) {",
            "    lastVersion = Math.max(lastVersion, mutation.version());\n"
                + "    if (newer || mutation.attributes().receipt() != null) {"),
        Mutant.of(
            "the receipt of a skipped mutation is not on the disk",
            Invariant.IDEMPOTENCY,
            "NodeState.java",
            "if (newer || mutation.attributes().receipt() != null) {",
            "if (newer) {"),
        Mutant.of(
            "receipts are not in snapshots",
            Invariant.IDEMPOTENCY,
            "SnapshotReader.java",
            "if (receipt.version() > head.since()) {",
            "if (receipt.version() < head.since()) {"),
        Mutant.of(
            "recovery omits the receipts of a checkpoint",
            Invariant.IDEMPOTENCY,
            "StateReplay.java",
            "      state.store().addReceipt(mutation);\n    } else {",
            "      state.isUninitialised();\n    } else {"),
        Mutant.of(
            "a retry is applied again under a later leadership",
            Invariant.IDEMPOTENCY,
            "Proposer.java",
            "if (original != null) {",
            "if (original != null && original.epoch() == state.epochState().leadership().epoch()) {"),
        Mutant.of(
            "a retry is applied again once its write is confirmed",
            Invariant.IDEMPOTENCY,
            "Proposer.java",
            "if (original != null) {",
            "if (original != null && confirmer.withoutQuorum(original.version()) != null) {"),
        Mutant.of(
            "a retry presumes the quorum of an inherited write",
            Invariant.IDEMPOTENCY,
            "Retries.java",
            "return !isInherited(original) ||",
            "return !isInherited(original) || !marks.isEmpty() ||"),
        Mutant.of(
            "a retry completes before its write is confirmed",
            Invariant.CONFIRMED_IS_HELD,
            "Retries.java",
            "isInherited(original) ? null : confirmer.withoutQuorum(original.version());",
            "null;"),
        Mutant.of(
            "the payload of a retry is not compared",
            Invariant.IDEMPOTENCY,
            "Retries.java",
            "if (!request.repeats(receipt)) {",
            "if (receipt.fingerprint() == null) {"),
        Mutant.of(
            "receipts are forgotten too early by followers",
            Invariant.IDEMPOTENCY,
            "Follower.java",
            "receipts().forgetThrough(heartbeat.floors().receiptFloor());",
            "receipts().forgetThrough(heartbeat.floors().receiptFloor() + 20);"),
        Mutant.of(
            "receipts are never forgotten by followers",
            Invariant.CONVERGENCE,
            "Follower.java",
            "receipts().forgetThrough(heartbeat.floors().receiptFloor());",
            "receipts().forgetThrough(0);"),
        Mutant.of(
            "the clocks of two leaders are compared",
            Invariant.IDEMPOTENCY,
            "ReceiptTimes.java",
            "nextMillis - writtenMillis(receipt)",
            "nextMillis - nextMillis"),
        Mutant.of(
            "receipts of an earlier leadership are forgotten when a later one begins",
            Invariant.IDEMPOTENCY,
            "ReceiptTimes.java",
            "nextMillis - writtenMillis(receipt)",
            "nextMillis - writtenMillis(receipt) - keptMillis"),
        Mutant.of(
            "receipts exceed their limit",
            Invariant.LIMITS,
            "Admission.java",
            "kept >= limits.receipts()",
            "kept > 2 * limits.receipts()"));
  }
}
