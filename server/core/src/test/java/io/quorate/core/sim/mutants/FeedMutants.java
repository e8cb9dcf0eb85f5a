package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the change feed and of the history behind it. */
final class FeedMutants {

  private FeedMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a follower's watches get writes that are only applied",
            Invariant.WATCHED,
            "CommitNotifier.java",
            "feed.publish(Math.min(follower.confirmedVersion(), " + "state.applied().through()));",
            "feed.publish(state.applied().through());"),
        Mutant.of(
            "a leader's watches get writes that are only appended",
            Invariant.WATCHED,
            "CommitNotifier.java",
            "feed.publish(leader.confirmedVersion());",
            "feed.publish(leader.lastVersion());"),
        Mutant.of(
            "a leader reports inherited writes as confirmed before it serves",
            Invariant.WATCHED,
            "ReplicationSource.java",
            "progress.isServing() ? writes.confirmedVersion() : 0",
            "writes.confirmedVersion()"),
        Mutant.of(
            "a snapshot of the newest entries is treated as a complete history",
            Invariant.WATCHED,
            "IncomingSnapshot.java",
            "head.everyWrite() && (entering ?",
            "(entering ?"),
        Mutant.of(
            "a superseded write is missing from the history",
            Invariant.WATCHED,
            "NodeState.java",
            "history.applied(List.of(mutation), epochState",
            "if (newer) history.applied(List.of(mutation), epochState"),
        Mutant.of(
            "the history survives a snapshot that replaces the state",
            Invariant.WATCHED,
            "IncomingSnapshot.java",
            "      if (entering) {\n        history.restart(epoch, head.version());\n      }\n",
            ""),
        Mutant.of(
            "a follower catches up from a history that has been truncated meanwhile",
            Invariant.APPLIED_IS_A_PREFIX,
            "SnapshotReader.java",
            "&& !writes.contains(nextVersion);",
            " && nextVersion < 0;"),
        Mutant.of(
            "a write applied out of order is not moved into the history",
            Invariant.WATCHED,
            "History.java",
            "while (ahead.hasAnyThrough(through)) {",
            "while (ahead.hasAnyThrough(through - 1)) {"),
        Mutant.of(
            "a voter with a gap sends keys instead of writes",
            Invariant.WATCH_RESUMES,
            "PullServer.java",
            "(fitsInSnapshot || pull.takesWrites())",
            "fitsInSnapshot"),
        Mutant.of(
            "a watch skips the events that did not fit",
            Invariant.WATCHED,
            "Feed.java",
            "later(after, history.revisionAt(version)));",
            "later(after, publishedRevision));"),
        Mutant.of(
            "a watch resumes after the event that woke it",
            Invariant.WATCHED,
            "FeedWaits.java",
            "wake(watch, previous);",
            "wake(watch, revision);"),
        Mutant.of(
            "a watch that waits is not woken",
            Invariant.WATCHED,
            "FeedWaits.java",
            "revision.compareTo(watch.after) > 0",
            "revision.compareTo(watch.after) < 0"),
        Mutant.of(
            "a watch continues although its position is no longer in the history",
            Invariant.WATCHED,
            "History.java",
            "return beginning().compareTo(after) <= 0;",
            "return after.epoch() >= 0;"));
  }
}
