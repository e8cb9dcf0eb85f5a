package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of expiry, batches and idempotent retries. */
final class WriteMutants {

  private WriteMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "values expire early",
            Promise.ENDS,
            "Leader.java",
            "expiries().due(clock.millis(nowNanos), ",
            "expiries().due(clock.millis(nowNanos) + 3, "),
        Mutant.of(
            "values never expire",
            Promise.CONVERGENCE,
            "Leader.java",
            "expiries().due(clock.millis(nowNanos), MOST_ENDED_LOOKED_AT)",
            "expiries().due(clock.millis(nowNanos), 0)"),
        Mutant.of(
            "a replaced value's expiry stays scheduled",
            Promise.ENDS,
            "Expiries.java",
            "earliestFirst.remove(new End(ended.expiresAtMillis(), key));",
            "earliestFirst.size();"),
        Mutant.of(
            "the leader's clock stops",
            Promise.ENDS,
            "ClusterClock.java",
            "return setMillis + (nowNanos - setNanos) / NANOS_PER_MILLI;",
            "return setMillis + nowNanos - nowNanos;"),
        Mutant.of(
            "a new leader uses its own wall clock",
            Promise.ENDS,
            "ClusterClock.java",
            "    look(nowNanos);\n    certain = true;",
            "    set(wall.millis(nowNanos), nowNanos);\n    certain = true;"),
        Mutant.of(
            "a follower ignores its leader's time",
            Promise.CONVERGENCE,
            "Node.java",
            "clock.follow(clusterMillis, nowNanos);",
            ""),
        Mutant.of(
            "a leader without the cluster time ignores that of its peers",
            Promise.CONVERGENCE,
            "ClusterClock.java",
            "    if (!certain) {\n      follow(",
            "    if (clusterMillis == 0) {\n      follow("),
        Mutant.of(
            "the saved cluster time is ignored at a restart",
            Promise.CONVERGENCE,
            "ClusterClock.java",
            "set(wall.millis(nowNanos) + known.aheadMillis(), nowNanos);",
            "set(wall.millis(nowNanos), nowNanos);"),
        Mutant.of(
            "a value is deleted with no quorum",
            Promise.ENDS,
            "Leader.java",
            "return required == 0",
            "return required >= 0"),
        Mutant.of(
            "an expiry time is lost in a snapshot",
            Promise.ONLY_WHAT_WAS_WRITTEN,
            "SnapshotReader.java",
            "newest.toMutation(key) : null;",
            "new Mutation(key, newest.value(), newest.epoch(), newest.version()) : null;"),
        Mutant.of(
            "an expiry time is lost when its write is appended",
            Promise.ENDS,
            "Mutations.java",
            "ttlMillis == 0 ? 0 : timeMillis + ttlMillis;",
            "0;"),
        Mutant.of(
            "a batch is sent to a follower in parts",
            Promise.TOGETHER,
            "CatchUp.java",
            "outbox.append(follower.follower, processOf(follower), write);",
            "write.forEach(each ->\n"
                + "            outbox.append(follower.follower, processOf(follower),"
                + " List.of(each)));"),
        Mutant.of(
            "a follower logs the mutations of a batch separately",
            Promise.TOGETHER,
            "NodeState.java",
            "applied.through());\n      disk.storedTogether(write);",
            "applied.through());\n      write.forEach(disk::stored);"),
        Mutant.of(
            "a leader logs the mutations of a batch separately",
            Promise.TOGETHER,
            "NodeState.java",
            "    } else {\n      disk.storedTogether(write);",
            "    } else {\n      write.forEach(disk::stored);"),
        Mutant.of(
            "a follower applies only the last mutation of a batch",
            Promise.TOGETHER,
            "Follower.java",
            "state.apply(write);",
            "state.apply(write.subList(write.size() - 1, write.size()));"),
        Mutant.of(
            "only the last mutation of a batch is confirmed",
            Promise.TOGETHER,
            "AppendedWrites.java",
            "store.confirmTogether(mutations);",
            "store.confirm(write.last());"),
        Mutant.of(
            "an incremental snapshot is visible before it is complete",
            Promise.TOGETHER,
            "IncomingSnapshot.java",
            "      arriving.stage(mutation);\n",
            "      arriving.stage(mutation);\n      state.store().apply(mutation);\n"),
        Mutant.of(
            "a snapshot contains part of a concurrent batch",
            Promise.TOGETHER,
            "SnapshotReader.java",
            "      for (Key key : keysAgain) {",
            "      for (Key key : Set.<Key>of()) {"),
        Mutant.of(
            "a snapshot too large to stage leaves the state marked complete",
            Promise.TOGETHER,
            "IncomingSnapshot.java",
            "    state.setComplete(false);\n    arriving.putStaged(state.store());",
            "    arriving.putStaged(state.store());"),
        Mutant.of(
            "the receipt of a skipped mutation is not kept",
            Promise.ONCE,
            "NodeState.java",
            "    seen(mutation);\n    if (newer || mutation.attributes().receipt() != null) {",
            "    lastVersion = Math.max(lastVersion, mutation.version());\n"
                + "    if (newer || mutation.attributes().receipt() != null) {"),
        Mutant.of(
            "the receipt of a skipped mutation is not on the disk",
            Promise.ONCE,
            "NodeState.java",
            "if (newer || mutation.attributes().receipt() != null) {",
            "if (newer) {"),
        Mutant.of(
            "receipts are not in snapshots",
            Promise.ONCE,
            "SnapshotReader.java",
            "if (receipt.version() > head.since()) {",
            "if (receipt.version() < head.since()) {"),
        Mutant.of(
            "recovery omits the receipts of a checkpoint",
            Promise.ONCE,
            "StateReplay.java",
            "      state.store().receipts().add(mutation);\n    } else {",
            "      state.isUninitialised();\n    } else {"),
        Mutant.of(
            "a retry is applied again under a later leadership",
            Promise.ONCE,
            "AppendedWrites.java",
            "if (once == null || first == null || receipt == null) {",
            "if (once == null || first == null || receipt == null || first.epoch() != epoch()) {"),
        Mutant.of(
            "a retry is applied again once its write is confirmed",
            Promise.ONCE,
            "AppendedWrites.java",
            "      RepeatedWrites.answerConfirmed(first, followers.holding(first.version()), asked);",
            "      return false;"),
        Mutant.of(
            "a retry of a confirmed write waits for failed followers",
            Promise.ONCE,
            "RepeatedWrites.java",
            "&& followers.missedQuorum(first)",
            ""),
        Mutant.of(
            "a retry completes before its write is confirmed",
            Promise.CONFIRMED_IS_HELD,
            "AppendedWrites.java",
            "    if (write != null) {\n      repeated",
            "    if (write != null && asked.required() < 0) {\n      repeated"),
        Mutant.of(
            "the payload of a retry is not compared",
            Promise.ONCE,
            "AppendedWrites.java",
            "if (!receipt.payload().equals(once.payload())) {",
            "if (receipt.payload() == null) {"),
        Mutant.of(
            "receipts are forgotten too early by followers",
            Promise.ONCE,
            "Follower.java",
            "receipts().forgetThrough(heartbeat.receiptFloor());",
            "receipts().forgetThrough(heartbeat.receiptFloor() + 20);"),
        Mutant.of(
            "receipts are never forgotten by followers",
            Promise.CONVERGENCE,
            "Follower.java",
            "receipts().forgetThrough(heartbeat.receiptFloor());",
            "receipts().forgetThrough(0);"),
        Mutant.of(
            "the clocks of two leaders are compared",
            Promise.ONCE,
            "ReceiptTimes.java",
            "nextMillis - writtenMillis(taken)",
            "nextMillis - nextMillis"),
        Mutant.of(
            "receipts of an earlier leadership are forgotten when a later one begins",
            Promise.ONCE,
            "ReceiptTimes.java",
            "nextMillis - writtenMillis(taken)",
            "nextMillis - writtenMillis(taken) - keptMillis"),
        Mutant.of(
            "receipts exceed their limit",
            Promise.LIMITS,
            "Admission.java",
            "kept >= limits.receipts()",
            "kept > 2 * limits.receipts()"));
  }
}
