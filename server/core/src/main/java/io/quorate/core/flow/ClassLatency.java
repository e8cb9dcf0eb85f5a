package io.quorate.core.flow;

import java.util.function.LongPredicate;

/** Measures how long the writes of one {@link WriteClass} are pending, by timing one at a time. */
final class ClassLatency {

  /** With each sample, the latency shrinks by at most one part in this many. */
  private static final int DECAY = 4;

  private static final long NO_VERSION = 0;

  private final long maxNanos;

  /** The version that is being timed. */
  private long version = NO_VERSION;

  private long sinceNanos;
  private long nanos;

  /**
   * @param maxNanos a sample ends after this time, because its write may never be confirmed
   */
  ClassLatency(long maxNanos) {
    this.maxNanos = maxNanos;
  }

  void onAppended(long appended, long nowNanos) {
    if (version == NO_VERSION) {
      version = appended;
      sinceNanos = nowNanos;
    }
  }

  void tick(LongPredicate isVisible, long nowNanos) {
    long sampleNanos = Math.min(nowNanos - sinceNanos, maxNanos);
    if (version != NO_VERSION && (sampleNanos == maxNanos || isVisible.test(version))) {
      nanos = Math.max(sampleNanos, nanos - nanos / DECAY);
      version = NO_VERSION;
    }
  }

  /** The longest recent latency. */
  long nanos() {
    return nanos;
  }
}
