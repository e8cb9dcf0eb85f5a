package io.quorate.replication;

import java.util.ArrayDeque;

/**
 * Records when versions were assigned, to measure for how long a follower or the confirmed version
 * has lagged. Samples the newest version at every tick while anything lags. When there are too many
 * samples, every second one is dropped, and later ones are spaced as widely. A result is therefore
 * too short by at most a tick, or a five-hundredth of the longest time.
 *
 * <p>Owned by the leader's loop.
 */
final class VersionTimes {

  private static final int MAX_SAMPLES = 1024;

  /** All versions through this one were assigned by this time. */
  private record Sample(long version, long nanos) {}

  /**
   * Oldest first; version and time both grow. Invariant: fewer than {@link #MAX_SAMPLES} between
   * calls.
   */
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();

  /** Minimum time between two samples. */
  private long spacingNanos;

  /**
   * @param last newest version assigned
   * @param through the followers and the confirmed version have all reached this version
   */
  void sample(long last, long through, long nowNanos) {
    while (!samples.isEmpty() && samples.getFirst().version() <= through) {
      samples.removeFirst();
    }
    if (samples.isEmpty()) {
      spacingNanos = 0;
    }
    if (isDue(last, through, nowNanos)) {
      samples.addLast(new Sample(last, nowNanos));
    }
    if (samples.size() == MAX_SAMPLES) {
      downsample();
    }
  }

  private boolean isDue(long last, long through, long nowNanos) {
    Sample newest = samples.peekLast();
    return newest == null
        ? last > through
        : last > newest.version() && nowNanos - newest.nanos() >= spacingNanos;
  }

  /** Drops every second sample. Its versions are attributed to the time of the next sample. */
  private void downsample() {
    for (int i = 0; i < MAX_SAMPLES / 2; i++) {
      samples.addLast(samples.removeFirst());
      samples.removeFirst();
    }
    spacingNanos = (samples.getLast().nanos() - samples.getFirst().nanos()) / samples.size();
  }

  /** How long ago the oldest version above {@code through} was assigned; 0 when there is none. */
  long lagNanos(long through, long nowNanos) {
    for (Sample sample : samples) {
      if (sample.version() > through) {
        return Math.max(0, nowNanos - sample.nanos());
      }
    }
    return 0;
  }
}
