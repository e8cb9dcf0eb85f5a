package io.quorate.log.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * The part of the log that does not count towards the next snapshot. While a store grows, its new
 * entries only move from the log into the snapshot, which frees no space and slows the load. Once
 * the load has ended, the whole log counts again, so that a restart is fast. One thread.
 *
 * <p>That part is never larger than the store. So a snapshot still begins well before the log's
 * {@linkplain SnapshotScheduler#limitPosition limit}.
 */
public final class StoreGrowth {

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A log that grows at least this fast is under load. */
  private final long loadBytesPerSecond;

  /** The size of the store when the last snapshot began, or when the node started. */
  private long earlierStoreBytes;

  private long periodStartNanos;
  private long periodStartPosition;
  private boolean underLoad;

  public StoreGrowth(long loadBytesPerSecond, long storeBytes, long logPosition, long nowNanos) {
    this.loadBytesPerSecond = loadBytesPerSecond;
    earlierStoreBytes = storeBytes;
    periodStartPosition = logPosition;
    periodStartNanos = nowNanos;
  }

  /** Measures how fast the log grows. Call it periodically. */
  public void tick(long logPosition, long nowNanos) {
    long elapsedNanos = nowNanos - periodStartNanos;
    if (elapsedNanos >= PERIOD_NANOS) {
      long loadBytes = loadBytesPerSecond * TimeUnit.NANOSECONDS.toSeconds(elapsedNanos);
      underLoad = logPosition - periodStartPosition >= loadBytes;
      periodStartPosition = logPosition;
      periodStartNanos = nowNanos;
    }
  }

  public void onSnapshotBegun(long storeBytes) {
    earlierStoreBytes = storeBytes;
  }

  /** How many bytes of the log do not count, now that the store has this size. */
  public long uncountedBytes(long storeBytes) {
    return underLoad ? Math.max(0, storeBytes - earlierStoreBytes) : 0;
  }
}
