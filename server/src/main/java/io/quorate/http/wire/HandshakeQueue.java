package io.quorate.http.wire;

import io.netty.util.concurrent.EventExecutor;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Spreads the TLS handshakes of one event loop over its iterations. Each signs with the node's key,
 * so thousands at once would hold up the heartbeats until the followers elect another leader.
 * Confined to that event loop.
 */
public final class HandshakeQueue {
  /** How long the handshakes of one iteration may take: a tenth of the read lease on fast links. */
  static final long BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The work that one read of a handshake causes. */
  static final class Step {
    private final int earlierSteps;
    private final long arrival;
    private Runnable work;

    private Step(int earlierSteps, long arrival, Runnable work) {
      this.earlierSteps = earlierSteps;
      this.arrival = arrival;
      this.work = work;
    }

    /** Drops the work at once, so that the queue does not retain a closed connection. */
    void cancel() {
      work = () -> {};
    }
  }

  /** Handshakes that are further along go first, or a long burst would let all of them time out. */
  private static final Comparator<Step> ORDER =
      Comparator.comparingInt((Step step) -> step.earlierSteps)
          .reversed()
          .thenComparingLong(step -> step.arrival);

  private final EventExecutor loop;
  private final LongSupplier clock;
  private final Queue<Step> waiting = new PriorityQueue<>(ORDER);

  private long arrivals;
  private long spentNanos;
  private boolean renewalScheduled;

  public HandshakeQueue(EventExecutor loop, LongSupplier clock) {
    this.loop = loop;
    this.clock = clock;
  }

  /** Runs a step of a handshake now if the budget allows it, and otherwise in its turn. */
  Step submit(int earlierSteps, Runnable work) {
    Step step = new Step(earlierSteps, arrivals++, work);
    waiting.add(step);
    runWithinBudget();
    return step;
  }

  private void runWithinBudget() {
    while (spentNanos < BUDGET_NANOS && !waiting.isEmpty()) {
      scheduleRenewal();
      long startNanos = clock.getAsLong();
      waiting.remove().work.run();
      spentNanos += clock.getAsLong() - startNanos;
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
