package io.quorate.core.state;

/** Limits that no small test reaches, except those that the test sets. */
public final class TestLimits {

  private long storeBytes = 1 << 24;
  private long backlogBytes = 1 << 20;
  private int waitingWrites = 100;
  private long pendingBytes = 1 << 24;
  private int overdueWrites = 10;
  private int windowVersions = 1_000;
  private long windowBytes = 1 << 24;
  private int chunkBytes = 1 << 16;
  private int tombstones = 100;
  private int receipts = 100;
  private long receiptReserveBytes = 1 << 24;
  private long receiptMillis = 600_000;
  private long linkTimeoutNanos = 1L << 60;
  private long heartbeatNanos = 1_000;
  private long heartbeatMaxNanos = 1_000;

  public LeaderLimits make() {
    return new LeaderLimits(
        storeBytes,
        backlogBytes,
        waitingWrites,
        /* queuedWrites= */ waitingWrites,
        pendingBytes,
        overdueWrites,
        windowVersions,
        windowBytes,
        /* totalWindowBytes= */ Long.MAX_VALUE,
        chunkBytes,
        tombstones,
        receipts,
        receiptReserveBytes,
        receiptMillis,
        linkTimeoutNanos,
        heartbeatNanos,
        heartbeatMaxNanos);
  }

  public TestLimits storeBytes(long max) {
    storeBytes = max;
    return this;
  }

  public TestLimits backlogBytes(long max) {
    backlogBytes = max;
    return this;
  }

  public TestLimits waitingWrites(int max) {
    waitingWrites = max;
    return this;
  }

  public TestLimits pendingBytes(long max) {
    pendingBytes = max;
    return this;
  }

  public TestLimits overdueWrites(int max) {
    overdueWrites = max;
    return this;
  }

  /** What may be sent to a follower and not acknowledged. */
  public TestLimits window(int versions, long bytes) {
    windowVersions = versions;
    windowBytes = bytes;
    return this;
  }

  public TestLimits chunkBytes(int approximateBytes) {
    chunkBytes = approximateBytes;
    return this;
  }

  public TestLimits tombstones(int max) {
    tombstones = max;
    return this;
  }

  public TestLimits receipts(int max, long retentionMillis) {
    receipts = max;
    receiptMillis = retentionMillis;
    return this;
  }

  public TestLimits receiptReserveBytes(long max) {
    receiptReserveBytes = max;
    return this;
  }

  public TestLimits linkTimeoutNanos(long timeout) {
    linkTimeoutNanos = timeout;
    return this;
  }

  /**
   * How often heartbeats are sent.
   *
   * @param max longest wait between attempts to reach a follower
   */
  public TestLimits heartbeatNanos(long interval, long max) {
    heartbeatNanos = interval;
    heartbeatMaxNanos = max;
    return this;
  }
}
