package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of quorum replication and follower catch-up. */
final class ReplicationMutants {

  private ReplicationMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a duplicate acknowledgement counts twice",
            Invariant.CONFIRMED_IS_HELD,
            "Write.java",
            "acknowledgedBy |= 1L << follower;",
            "acknowledgedBy |= 1L << ((acknowledgedBy >> follower & 1) == 0 ? follower : 63);"),
        Mutant.of(
            "replies of a dead incarnation and to a lost heartbeat are accepted",
            Invariant.OUTBOX,
            "Replicator.java",
            List.of(
                "if (!follower.heartbeats.inFlight || follower.heartbeats.number != "
                    + "heartbeatNumber) {",
                "if (heartbeatNumber < 0) {",
                "if (follower.isRetired(reply.process())) { backOff(follower, nowNanos);",
                "if (heartbeatNumber < 0) { backOff(follower, nowNanos);")),
        Mutant.of(
            "conditions are ignored",
            Invariant.CONDITIONS,
            "Proposer.java",
            "change.reads() ? change.refusal(newest) : null",
            "null"),
        Mutant.of(
            "a condition is checked against the confirmed entry",
            Invariant.CONDITIONS,
            "Proposer.java",
            "store.newest(change.key()) : null",
            "store.confirmed(change.key()) : null"),
        Mutant.of(
            "a condition fails before the conflicting write is confirmed",
            Invariant.CONDITIONS,
            "Proposer.java",
            "newest != null && writes.isPending(newest)",
            "newest != null && request == null"),
        Mutant.of(
            "a condition fails when an older write of the key is confirmed",
            Invariant.CONDITIONS,
            "HeldRefusal.java",
            List.of(
                "return cause == null ? 0 : cause.seenVersion();",
                "return 0;",
                "return now != null || pending.covering(seen.seenVersion()) == null;",
                "return true;")),
        Mutant.of(
            "a reader is released when its version is seen but not applied",
            Invariant.READ_YOUR_WRITES,
            "NodeState.java",
            "revision.version() <= applied.through()",
            "revision.version() <= lastVersion"),
        Mutant.of(
            "the version guard is ignored",
            Invariant.NEWER_STAYS,
            "Store.java",
            "if (held != null && !held.isOlderThan(mutation)) {",
            "if (held != null && held.is(mutation)) {"),
        Mutant.of(
            "a follower collects tombstones before it has passed them",
            Invariant.NEWER_STAYS,
            "Follower.java",
            "Math.min(tombstoneFloor, state.applied().through())",
            "tombstoneFloor"),
        Mutant.of(
            "a tombstone is collected while a snapshot still needs it",
            Invariant.APPLIED_IS_A_PREFIX,
            "Retention.java",
            "\n        && !neededBySnapshot.test(oldest.version())",
            ""),
        Mutant.of(
            "one acknowledgement too few confirms",
            Invariant.RESPONSES,
            "Write.java",
            "return Long.bitCount(holders) >= writeQuorum",
            "return Long.bitCount(holders) + 1 >= writeQuorum"),
        Mutant.of(
            "a key whose first write is a delete is never listed",
            Invariant.LISTED,
            "Store.java",
            List.of(
                "index.add(slot);",
                "if (!entry.isTombstone()) {\n        index.add(slot);\n      }",
                "index.remove(slot);",
                "List<Key> listed = new ArrayList<>();\n      index.walk(key, listed::add);\n"
                    + "      if (listed.contains(key)) {\n        index.remove(slot);\n      }")),
        Mutant.of(
            "confirmed readers see what is only appended",
            Invariant.CONFIRMED_READS,
            "Store.java",
            "unconfirmed.setConfirmed(held == null ? null : confirmed(held));",
            "unconfirmed.setConfirmed(unconfirmed);"),
        Mutant.of(
            "confirmed reads return an older write that was confirmed later",
            Invariant.CONFIRMED_READS,
            "Store.java",
            "if (confirmed == null || confirmed.isOlderThan(mutation)) {",
            "if (confirmed == null || !confirmed.is(mutation)) {"),
        Mutant.of(
            "a snapshot omits pending writes",
            Invariant.APPLIED_IS_A_PREFIX,
            "SnapshotReader.java",
            "Entry newest = store.newest(key);",
            "Entry newest = store.confirmed(key);"),
        Mutant.of(
            "a snapshot keeps what it should drop",
            Invariant.APPLIED_IS_A_PREFIX,
            "IncomingSnapshot.java",
            "arriving.dropUnseen(state.store());",
            ""),
        Mutant.of(
            "a snapshot overwrites newer values",
            Invariant.APPLIED_IS_A_PREFIX,
            "SnapshotInstall.java",
            "    if (replacesAll()) {\n      store.put(mutation);",
            "    if (head.isFull()) {\n      store.put(mutation);"),
        Mutant.of(
            "a snapshot counts as applied before its last chunk",
            Invariant.APPLIED_IS_A_PREFIX,
            "IncomingSnapshot.java",
            "if (chunk.last()) {",
            "if (chunk.number() == 0) {"),
        Mutant.of(
            "the acknowledged versions outlive a reset",
            Invariant.CONVERGENCE,
            "FollowerProgress.java",
            "acknowledged.clear();",
            ""),
        Mutant.of(
            "the applied version skips gaps",
            Invariant.APPLIED_IS_A_PREFIX,
            "NodeState.java",
            "disk.skipped(mutation.version());\n    }\n    applied.add(mutation.version());",
            "disk.skipped(mutation.version());\n    }\n    applied.addThrough(mutation.version());"),
        Mutant.of(
            "writes lost with a session are not resent",
            Invariant.CONVERGENCE,
            "Replicator.java",
            "follower.next = follower.acknowledged.through() + 1;",
            "follower.next = state.history().backlog().last() + 1;"),
        Mutant.of(
            "a restarted leader ignores its followers' data",
            Invariant.OTHER_LEADERSHIP,
            "LeadershipClaim.java",
            "responded() < needed || !describeNonEmptyFollowers().isEmpty()",
            "responded() < needed"),
        Mutant.of(
            "a write times out before its deadline",
            Invariant.RESPONSES,
            "PendingResponses.java",
            "response.deadlineNanos > nowNanos",
            "response.deadlineNanos - 2_000_000 > nowNanos"),
        Mutant.of(
            "a waiter is completed twice",
            Invariant.RESPONSES,
            "PendingResponses.java",
            "remove(response); action.accept(response);",
            "action.accept(response);"),
        Mutant.of(
            "a quorum counts for another follower than the one that completed it",
            Invariant.COMPLETIONS,
            "Confirmer.java",
            "completions.count(write.writeQuorum(), write.decidingFollower());",
            "completions.count(write.writeQuorum(), write.decidingFollower() / 2);"),
        Mutant.of(
            "a quorum completed after the deadline is not counted",
            Invariant.COMPLETIONS,
            "Confirmer.java",
            "if (write.writeQuorum() > 0) {",
            "if (write.writeQuorum() > 0 && !write.overdue) {"),
        Mutant.of(
            "a snapshot begins without resetting a full window",
            Invariant.OUTBOX,
            "CatchUp.java",
            "    openSession(follower);\n",
            ""),
        Mutant.of(
            "the window is unbounded",
            Invariant.LIMITS,
            "CatchUp.java",
            "return inFlight == 0",
            "return inFlight >= 0"),
        Mutant.of(
            "the backlog is unbounded",
            Invariant.LIMITS,
            "Backlog.java",
            "trimTo(limitBytes);",
            ""),
        Mutant.of(
            "a range of acknowledgements spans a gap",
            Invariant.PERSISTED_FIRST,
            "VersionRanges.java",
            "newestLast + 1 == first",
            "newestLast < first"),
        Mutant.of(
            "versions between two ranges count as held",
            Invariant.APPLIED_IS_A_PREFIX,
            "VersionSet.java",
            "before >= 0 && lasts[before] == version - 1;",
            "before >= 0;"),
        Mutant.of(
            "a pending write is confused with another in its slot",
            Invariant.CONFIRMED_IS_HELD,
            "PendingWrites.java",
            "while (write != null && write.version() != version) {",
            "while (write != null && write.version() < 0) {"),
        Mutant.of(
            "a full chunk of the backlog is overwritten",
            Invariant.WATCHED,
            "Backlog.java",
            "chunk = new Chunk(Math",
            "chunk = bytes <= chunk.array.length ? chunk : new Chunk(Math"),
        Mutant.of(
            "the backlog's rings grow without moving their entries",
            Invariant.WATCHED,
            "Backlog.java",
            "if (to != from) {",
            "if (to < 0) {"),
        Mutant.of(
            "a batch is sent one version short at a backlog chunk boundary",
            Invariant.BATCH_ATOMICITY,
            "Backlog.java",
            "while (version < to && chunks[slot(version + 1)] == owner) {",
            "while (version < to) {"));
  }
}
