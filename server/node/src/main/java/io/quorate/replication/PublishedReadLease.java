package io.quorate.replication;

import io.quorate.core.state.ReadLease;
import io.quorate.core.state.WallClock;
import java.util.function.LongSupplier;

/**
 * What confirmed reads on other threads need from one leadership: its read lease and its clock. The
 * loop publishes both.
 */
final class PublishedReadLease {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final LongSupplier nanoTime;
  private final LongSupplier wallMillis;

  private volatile ReadLease readLease = ReadLease.NONE;

  private volatile long clockOriginNanos;

  PublishedReadLease(LongSupplier nanoTime, LongSupplier wallMillis) {
    this.nanoTime = nanoTime;
    this.wallMillis = wallMillis;
  }

  /** Runs on the loop. */
  void set(ReadLease current) {
    readLease = current;
  }

  /**
   * @param originNanos when the cluster time was 0
   */
  void setClock(long originNanos) {
    clockOriginNanos = originNanos;
  }

  boolean holds() {
    ReadLease current = readLease;
    return current.untilNanos() == Long.MAX_VALUE
        || current.holds(wallMillis.getAsLong(), nanoTime.getAsLong());
  }

  /** As {@code LeaderReplica#clusterMillis}. */
  long clusterMillis() {
    long nowMillis = wallMillis.getAsLong();
    long nowNanos = nanoTime.getAsLong();
    long stepMillis = ReadLease.offsetMillis(nowMillis, nowNanos) - readLease.wallOffsetMillis();
    return (nowNanos - clockOriginNanos) / NANOS_PER_MILLI
        + (stepMillis < WallClock.MIN_STEP_MILLIS ? 0 : stepMillis);
  }
}
