package io.quorate.http.exchange;

import io.netty.util.concurrent.EventExecutor;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Spreads one kind of costly work, such as TLS handshakes or batches, over the iterations of an
 * event loop. Thousands of connections can be ready at once, and their work would hold up the
 * heartbeats until the followers elect another leader. Confined to that event loop.
 */
public final class TurnQueue {
  /** How long the handshakes of one iteration may take: a tenth of the read lease on fast links. */
  public static final long HANDSHAKE_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Shorter, because requests can go on all day, and a write waits for several iterations. */
  public static final long REQUEST_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A piece of work that is not interrupted. */
  public static final class Step {
    private final int earlierSteps;
    private final long arrival;
    private Runnable work;

    private Step(int earlierSteps, long arrival, Runnable work) {
      this.earlierSteps = earlierSteps;
      this.arrival = arrival;
      this.work = work;
    }

    /** Drops the work at once, so that the queue does not retain a closed connection. */
    public void cancel() {
      work = () -> {};
    }
  }

  /** Work that is further along goes first, or a long burst would let all of it time out. */
  private static final Comparator<Step> ORDER =
      Comparator.comparingInt((Step step) -> step.earlierSteps)
          .reversed()
          .thenComparingLong(step -> step.arrival);

  private final EventExecutor loop;
  private final long budgetNanos;
  private final LongSupplier clock;
  private final Queue<Step> waiting = new PriorityQueue<>(ORDER);

  private long arrivals;
  private long spentNanos;
  private boolean renewalScheduled;
  private boolean running;
  private boolean suspended;

  public TurnQueue(EventExecutor loop, long budgetNanos, LongSupplier clock) {
    this.loop = loop;
    this.budgetNanos = budgetNanos;
    this.clock = clock;
  }

  /** Whether {@link #submit} would run a step before it returns. */
  public boolean isFree() {
    return !running && hasBudget() && waiting.isEmpty();
  }

  /** Runs a step now if the budget allows it, and otherwise in its turn. */
  public Step submit(int earlierSteps, Runnable work) {
    Step step = new Step(earlierSteps, arrivals++, work);
    waiting.add(step);
    // A step that submits another has not been charged yet.
    if (!running) {
      runWithinBudget();
    }
    return step;
  }

  public long nowNanos() {
    return clock.getAsLong();
  }

  /** Charges work that began while the queue {@linkplain #isFree was free}, and ends now. */
  public void chargeSince(long startNanos) {
    scheduleRenewal();
    spentNanos += clock.getAsLong() - startNanos;
  }

  /** Starts no further step until the stage completes, which it may do on any thread. */
  void suspendUntil(CompletionStage<?> stage) {
    suspended = true;
    stage.whenCompleteAsync((result, failure) -> resume(), loop);
  }

  private void resume() {
    suspended = false;
    runWithinBudget();
  }

  private boolean hasBudget() {
    return !suspended && spentNanos < budgetNanos;
  }

  private void runWithinBudget() {
    running = true;
    try {
      while (hasBudget() && !waiting.isEmpty()) {
        scheduleRenewal();
        long startNanos = clock.getAsLong();
        waiting.remove().work.run();
        spentNanos += clock.getAsLong() - startNanos;
      }
    } finally {
      running = false;
    }
  }

  private void scheduleRenewal() {
    if (!renewalScheduled) {
      renewalScheduled = true;
      // With execute, the loop would run one renewal after the other, and read no socket.
      var unused = loop.schedule(this::renewBudget, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void renewBudget() {
    renewalScheduled = false;
    spentNanos = 0;
    runWithinBudget();
  }
}
