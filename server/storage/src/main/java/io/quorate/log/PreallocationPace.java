package io.quorate.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the next segment gets its zeros. Records wait behind them, so on a slow disk a burst
 * of zeros would let writes time out.
 *
 * <p>The next segment keeps an eighth ahead of the records in the current one, and so takes an even
 * share of the disk's bandwidth. It keeps further ahead if appends are large, because it has to be
 * complete once the current one cannot take another. Beyond that, it grows only while no records
 * arrive, in a fifth of the disk's time: each step would delay them by an fsync. One thread.
 */
final class PreallocationPace {
  /** Each step has its own fsync, which smaller steps would not be worth. */
  static final int MIN_STEP_BYTES = 1 << 20;

  private static final double MIN_ZEROS_PER_BYTE = 1.125;

  private static final int PAUSE_FACTOR = 4;

  /** Applies after a step that the disk has stalled. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The zeros that are due for each byte of records. */
  private final double zerosPerByte;

  /** When zeros or records were last written. */
  private long idleSinceNanos;

  private long pauseNanos;

  /**
   * @param appendBytes the most space in a segment that one append needs
   */
  PreallocationPace(long segmentBytes, long appendBytes) {
    zerosPerByte =
        Math.max(MIN_ZEROS_PER_BYTE, (double) segmentBytes / (segmentBytes - appendBytes));
  }

  /**
   * How many zeros are due.
   *
   * @param usedBytes of the current segment
   * @param filledBytes of the next one
   */
  long dueBytes(long usedBytes, long filledBytes) {
    return Math.max(0, (long) Math.ceil(usedBytes * zerosPerByte) - filledBytes);
  }

  /**
   * How many zeros to write now. Arrears, as after a restart, are not made up in one step.
   *
   * @param writtenBytes the records since the last call
   */
  long stepBytes(long dueBytes, long writtenBytes, long nowNanos) {
    if (writtenBytes > 0) {
      idleSinceNanos = nowNanos;
    }
    return waitNanos(dueBytes, nowNanos) > 0
        ? 0
        : Math.max(MIN_STEP_BYTES, Math.min(dueBytes, 2 * writtenBytes));
  }

  void onStep(long startNanos, long endNanos) {
    idleSinceNanos = endNanos;
    pauseNanos = Math.min(PAUSE_FACTOR * (endNanos - startNanos), MAX_PAUSE_NANOS);
  }

  /** The time until the next step. */
  long waitNanos(long dueBytes, long nowNanos) {
    return dueBytes > 0 || pauseNanos == 0
        ? 0
        : Math.max(0, pauseNanos - (nowNanos - idleSinceNanos));
  }
}
