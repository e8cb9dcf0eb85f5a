package io.quorate.peer.link;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Estimates a link's distance from the round trips of pings, which wait for no disk. Busy event
 * loops still delay pings, but only ever lengthen them, and unevenly. So the estimate is a minimum,
 * which falls at once and rises only if the longer samples agree. Owned by the core's loop.
 */
public final class NetworkRoundTrip {

  /** From this round trip on, a link is distant: waiting for a reply costs more than a message. */
  private static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** An increase by this much is believed after {@link #JUMP_SAMPLES}, for as long as it lasts. */
  private static final long JUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final int JUMP_SAMPLES = 3;
  private static final int SAMPLES = 16;

  /** The latest samples, newest first. */
  private final long[] samples = new long[SAMPLES];

  private int count;

  /** The shortest round trip since the samples last agreed. */
  private long baseNanos = Long.MAX_VALUE;

  /** Invariant: 0 before the first sample, then at least {@link #baseNanos}. */
  private long nanos;

  void add(long sampleNanos) {
    System.arraycopy(samples, 0, samples, 1, SAMPLES - 1);
    samples[0] = sampleNanos;
    count = Math.min(count + 1, SAMPLES);
    baseNanos = Math.min(baseNanos, sampleNanos);

    long[] all = sortedLatest(SAMPLES);
    // An idle machine wakes up slowly, which must not make a near link distant.
    boolean borderline =
        baseNanos < DISTANT_NANOS && all[0] >= DISTANT_NANOS && all[0] < 2 * DISTANT_NANOS;
    if (count == SAMPLES && agree(all) && !borderline) {
      baseNanos = all[0];
    }
    long[] latest = sortedLatest(JUMP_SAMPLES);
    if (isJump(latest[0]) && (agree(latest) || isJump(nanos) || isJump(all[0]))) {
      nanos = latest[0];
    } else {
      nanos = baseNanos;
    }
  }

  private long[] sortedLatest(int length) {
    long[] sorted = Arrays.copyOf(samples, Math.min(length, count));
    Arrays.sort(sorted);
    return sorted;
  }

  /** Whether three quarters of the samples exceed the shortest by at most a quarter. */
  private static boolean agree(long[] sorted) {
    return sorted[sorted.length * 3 / 4] <= sorted[0] + sorted[0] / 4;
  }

  private boolean isJump(long sampleNanos) {
    return sampleNanos - baseNanos >= JUMP_NANOS;
  }

  /**
   * Whether more samples are needed soon: there are few, or the latest contradicts the estimate.
   */
  boolean isUncertain() {
    return count < SAMPLES || samples[0] - nanos >= Math.max(JUMP_NANOS, nanos / 4);
  }

  /** The estimate; 0 before the first sample. */
  long nanos() {
    return nanos;
  }

  boolean isDistant() {
    return nanos >= DISTANT_NANOS;
  }
}
