package io.quorate.replication;

import io.quorate.core.state.ReadLease;
import io.quorate.core.state.WallClock;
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
  private final LongSupplier wallMillis;
  private final long maxWaitNanos;

  /** Owned by the loop. */
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Waiting::deadlineNanos));

  private volatile ReadLease lease = ReadLease.NONE;

  private volatile long clockOriginNanos;

  /**
   * @param maxWaitNanos no read waits for a lease that expired longer ago than this
   */
  ConfirmedReads(Executor loop, LongSupplier nanoTime, LongSupplier wallMillis, long maxWaitNanos) {
    this.loop = loop;
    this.nanoTime = nanoTime;
    this.wallMillis = wallMillis;
    this.maxWaitNanos = maxWaitNanos;
  }

  /** Publishes the lease, and completes the waits that are over. Runs on the loop. */
  void setLease(ReadLease current) {
    lease = current;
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
    long untilNanos = lease.untilNanos();
    long nowNanos = nanoTime.getAsLong();
    boolean over = held || untilNanos == Long.MIN_VALUE || nowNanos - untilNanos > maxWaitNanos;
    while (!waiting.isEmpty() && (over || waiting.element().deadlineNanos() <= nowNanos)) {
      waiting.remove().renewed().complete(held);
    }
  }

  boolean holdsLease() {
    ReadLease current = lease;
    return current.untilNanos() == Long.MAX_VALUE
        || current.holds(wallMillis.getAsLong(), nanoTime.getAsLong());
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

  /** As {@code LeaderReplica#clusterMillis}. */
  long clusterMillis() {
    long nowMillis = wallMillis.getAsLong();
    long nowNanos = nanoTime.getAsLong();
    long stepMillis = ReadLease.offsetMillis(nowMillis, nowNanos) - lease.wallOffsetMillis();
    return (nowNanos - clockOriginNanos) / NANOS_PER_MILLI
        + (stepMillis < WallClock.MIN_STEP_MILLIS ? 0 : stepMillis);
  }
}
