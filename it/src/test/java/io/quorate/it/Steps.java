package io.quorate.it;

import io.quorate.loadgen.history.History;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import java.util.Locale;

/** Does things to a cluster under load, and prints how long each took and disturbed the writes. */
record Steps(WriteLoad load, History history) {

  /** More than the clients can have under way: at least one of them was sent after the step. */
  private static final int WRITES_AFTER = 5;

  /** Takes a step, waits until writes go on, and prints the longest time without one. */
  void take(String name, Runnable step) {
    awaitWrites();
    long begunNanos = history.now();
    step.run();
    awaitWrites();
    long endedNanos = history.now();
    long pauseNanos = longestPauseNanos(begunNanos);
    System.out.printf(
        Locale.ROOT,
        "%s: %.1f s; longest time without a confirmed write: %.1f s%n",
        name,
        (endedNanos - begunNanos) / 1e9,
        pauseNanos / 1e9);
  }

  /** Waits until a write that is sent from now on is confirmed. */
  void awaitWrites() {
    load.awaitConfirmed(WRITES_AFTER);
  }

  private long longestPauseNanos(long sinceNanos) {
    List<Long> confirmed =
        history.operations().stream()
            .filter(done -> done.kind() == Kind.PUT && done.outcome() == Outcome.OK)
            .map(Operation::completedNanos)
            .filter(completed -> completed >= sinceNanos)
            .sorted()
            .toList();
    long longest = 0;
    long last = sinceNanos;
    for (long next : confirmed) {
      longest = Math.max(longest, next - last);
      last = next;
    }
    return longest;
  }
}
