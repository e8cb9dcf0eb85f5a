package io.quorate.replication;

import io.quorate.core.store.Entry;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * What confirmed reads on other threads need from one leadership: its lease and its clock. The loop
 * publishes both, and resumes the reads that wait for a renewal.
 */
final class ConfirmedReads {
  /** Reads beyond this number are rejected at once. */
  private static final int MAX_WAITING = 100_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private record Waiting(long deadlineNanos, CompletableFuture<Boolean> renewed) {}

  private final Executor loop;
  private final LongSupplier nanoTime;
  private final long maxWaitNanos;

  /** Owned by the loop. */
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Waiting::deadlineNanos));

  /**
   * {@link Long#MAX_VALUE} if no lease is needed, and {@link Long#MIN_VALUE} if there is none to
   * renew.
   */
  private volatile long readableUntilNanos = Long.MIN_VALUE;

  private volatile long clockOriginNanos;

  /**
   * @param maxWaitNanos no read waits for a lease that expired longer ago than this
   */
  ConfirmedReads(Executor loop, LongSupplier nanoTime, long maxWaitNanos) {
    this.loop = loop;
    this.nanoTime = nanoTime;
    this.maxWaitNanos = maxWaitNanos;
  }

  /** Publishes the lease, and completes the waits that are over. Runs on the loop. */
  void setLease(long untilNanos) {
    readableUntilNanos = untilNanos;
    if (!waiting.isEmpty()) {
      completeWaits();
    }
  }

  /**
   * @param originNanos when the cluster time was 0
   */
  void setClock(long originNanos) {
    clockOriginNanos = originNanos;
  }

  private void completeWaits() {
    boolean held = holdsLease();
    long untilNanos = readableUntilNanos;
    long nowNanos = nanoTime.getAsLong();
    boolean over = held || untilNanos == Long.MIN_VALUE || nowNanos - untilNanos > maxWaitNanos;
    while (!waiting.isEmpty() && (over || waiting.element().deadlineNanos() <= nowNanos)) {
      waiting.remove().renewed().complete(held);
    }
  }

  boolean holdsLease() {
    long until = readableUntilNanos;
    return until == Long.MAX_VALUE || (until != Long.MIN_VALUE && nanoTime.getAsLong() - until < 0);
  }

  /** As {@code LeaderReplica#awaitLease}. */
  CompletionStage<Boolean> awaitLease(long deadlineNanos) {
    CompletableFuture<Boolean> renewed = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (waiting.size() < MAX_WAITING) {
            waiting.add(new Waiting(deadlineNanos, renewed));
            completeWaits();
          } else {
            renewed.complete(false);
          }
        });
    return renewed;
  }

  boolean hasExpired(Entry entry) {
    long expiresAtMillis = entry.expiresAtMillis();
    return expiresAtMillis != 0
        && expiresAtMillis <= (nanoTime.getAsLong() - clockOriginNanos) / NANOS_PER_MILLI;
  }
}
