package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the change feed and of the history behind it. */
final class FeedMutants {

  private FeedMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a follower's watches get writes that are only applied",
            Promise.WATCHED,
            "Progress.java",
            "feed.show(Math.min(follower.confirmedVersion(), state.applied().through()));",
            "feed.show(state.applied().through());"),
        Mutant.of(
            "a leader's watches get writes that are only appended",
            Promise.WATCHED,
            "Progress.java",
            "feed.show(serving.confirmedVersion());",
            "feed.show(serving.lastVersion());"),
        Mutant.of(
            "a leader reports inherited writes as confirmed before it serves",
            Promise.WATCHED,
            "AppendedWrites.java",
            "return serves ? confirmedVersion() : 0;",
            "return confirmedVersion();"),
        Mutant.of(
            "a snapshot of the newest entries is treated as a complete history",
            Promise.WATCHED,
            "IncomingSnapshot.java",
            "head.everyWrite() && head.since() == state.applied().through();",
            "head.since() == state.applied().through();"),
        Mutant.of(
            "a superseded write is missing from the history",
            Promise.WATCHED,
            "NodeState.java",
            "history.applied(List.of(mutation), epochState",
            "if (newer) history.applied(List.of(mutation), epochState"),
        Mutant.of(
            "the history survives a snapshot that replaces the state",
            Promise.WATCHED,
            "IncomingSnapshot.java",
            "      if (entering) {\n        history.restart(epoch, head.version());\n      }\n",
            ""),
        Mutant.of(
            "a follower catches up from a history that has been truncated meanwhile",
            Promise.APPLIED_IS_A_PREFIX,
            "SnapshotReader.java",
            " && !writes.holds(nextVersion);",
            " && nextVersion < 0;"),
        Mutant.of(
            "a write applied out of order is not moved into the history",
            Promise.WATCHED,
            "History.java",
            "while (!ahead.isEmpty() && ahead.firstKey() <= through) {",
            "while (!ahead.isEmpty() && ahead.firstKey() < through) {"),
        Mutant.of(
            "a watch skips the events that did not fit",
            Promise.WATCHED,
            "Feed.java",
            "later(after, history.tokenAt(version)));",
            "later(after, shownToken));"),
        Mutant.of(
            "a watch resumes after the event that woke it",
            Promise.WATCHED,
            "FeedWaits.java",
            "        tell(each, behind);\n",
            "        tell(each, token);\n"),
        Mutant.of(
            "a watch that waits is not woken",
            Promise.WATCHED,
            "FeedWaits.java",
            "token.compareTo(each.after) > 0",
            "token.compareTo(each.after) < 0"),
        Mutant.of(
            "a watch continues although its position is no longer in the history",
            Promise.WATCHED,
            "History.java",
            "return beginning().compareTo(after) <= 0;",
            "return after.epoch() >= 0;"));
  }
}
