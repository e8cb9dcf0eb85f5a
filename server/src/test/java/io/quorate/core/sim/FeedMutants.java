package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults planted in what watches get, and in the history that they read. */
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
            "a leader tells that what it took over is confirmed before it serves",
            Promise.WATCHED,
            "AppendedWrites.java",
            "return serves ? confirmedVersion() : 0;",
            "return confirmedVersion();"),
        Mutant.of(
            "a snapshot of the newest of each key counts as every write",
            Promise.WATCHED,
            "IncomingSnapshot.java",
            "head.everyWrite() && head.since() == state.applied().through();",
            "head.since() == state.applied().through();"),
        Mutant.of(
            "what was skipped for something newer is missing in the history",
            Promise.WATCHED,
            "NodeState.java",
            "history.applied(List.of(mutation), epochState",
            "if (newer) history.applied(List.of(mutation), epochState"),
        Mutant.of(
            "the history goes on though a snapshot has replaced the state",
            Promise.WATCHED,
            "IncomingSnapshot.java",
            "      if (entering) {\n        history.restart(epoch, head.version());\n      }\n",
            ""),
        Mutant.of(
            "a follower enters write by write though the history has lost some meanwhile",
            Promise.APPLIED_IS_A_PREFIX,
            "SnapshotReader.java",
            " && !writes.holds(nextVersion);",
            " && nextVersion < 0;"),
        Mutant.of(
            "what was applied before its turn is not put in its place",
            Promise.WATCHED,
            "History.java",
            "while (!ahead.isEmpty() && ahead.firstKey() <= through) {",
            "while (!ahead.isEmpty() && ahead.firstKey() < through) {"),
        Mutant.of(
            "a watch passes over what did not fit",
            Promise.WATCHED,
            "Feed.java",
            "later(after, history.tokenAt(version)));",
            "later(after, shownToken));"),
        Mutant.of(
            "a watch goes on behind what it has waited for",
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
            "a watch goes on though its place is gone",
            Promise.WATCHED,
            "History.java",
            "return beginning().compareTo(after) <= 0;",
            "return after.epoch() >= 0;"));
  }
}
