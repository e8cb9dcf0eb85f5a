package io.quorate.it.support.workload;

import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import java.util.Locale;

/**
 * Runs steps against a cluster under load, and prints the duration of each and how long it stalled
 * writes.
 */
public record TimedSteps(WriteLoad load, History history) {

  /**
   * More than the clients can have in flight, so at least one of these writes was sent after the
   * step.
   */
  private static final int WRITES_AFTER = 5;

  /**
   * Runs a step, waits until writes resume, and prints the longest gap between confirmed writes.
   */
  public void run(String name, Runnable step) {
    awaitWrites();
    long startNanos = history.now();
    step.run();
    awaitWrites();
    long endNanos = history.now();
    long pauseNanos = longestPauseNanos(startNanos);
    System.out.printf(
        Locale.ROOT,
        "%s: %.1f s; longest time without a confirmed write: %.1f s%n",
        name,
        (endNanos - startNanos) / 1e9,
        pauseNanos / 1e9);
  }

  /** Waits until a write that is sent from now on is confirmed. */
  public void awaitWrites() {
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
