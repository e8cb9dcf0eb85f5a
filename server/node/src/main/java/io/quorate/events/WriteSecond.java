package io.quorate.events;

import org.jspecify.annotations.Nullable;

/**
 * One leader's writes in one second.
 *
 * @param timeMillis the start of the second
 * @param count how many keys were written
 * @param estimated whether a follower has counted them
 * @param latency of the writes that completed; null if none did, and on a follower
 */
public record WriteSecond(
    long timeMillis, String leader, long count, boolean estimated, @Nullable Latency latency) {

  static final long MILLIS = 1_000;

  /**
   * The time from a request to its outcome, at the leader.
   *
   * @param p99Micros the upper bound of the histogram's bucket that holds the 99th percentile
   */
  public record Latency(long meanMicros, long p99Micros) {}

  /** Moves by whole seconds, so that the seconds of all nodes stay aligned. */
  WriteSecond shifted(long millis) {
    long rounded = Math.floorDiv(millis + MILLIS / 2, MILLIS) * MILLIS;
    return new WriteSecond(timeMillis + rounded, leader, count, estimated, latency);
  }
}
