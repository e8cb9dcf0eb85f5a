package io.quorate.loadgen.engine.load;

import java.time.Duration;

/**
 * An arrival schedule that open loops run in parts. Its clock stands still between them. If the
 * nodes are behind at the end of a part, the next one begins just as far behind, so that a pause
 * hides neither a stall nor an overload. Only the event loop uses it.
 */
public final class ResumableSchedule {

  private final ArrivalSchedule.Starts starts;
  private final long allowanceNanos;

  /** When the next request is due, by the schedule's clock. */
  private long nextNanos;

  private long pausedAtNanos;
  private long backlogNanos;
  private long minLatencyNanos = Long.MAX_VALUE;

  /**
   * @param allowance by how much a request may be slower than the fastest without having queued
   */
  public ResumableSchedule(ArrivalSchedule schedule, Duration allowance) {
    starts = schedule.starts();
    allowanceNanos = allowance.toNanos();
    nextNanos = starts.nextNanos();
  }

  /** When the next request is due, from the beginning of the current part. */
  long nextNanos() {
    return nextNanos - pausedAtNanos;
  }

  void advance() {
    nextNanos = starts.nextNanos();
  }

  /** How long ago the current part should have begun when it is resumed. */
  long backlogNanos() {
    return backlogNanos;
  }

  void succeeded(long latencyNanos) {
    minLatencyNanos = Math.min(minLatencyNanos, latencyNanos);
  }

  /**
   * Ends the current part.
   *
   * @param lengthNanos how much of the schedule it has covered
   * @param lastResponseNanos when its last request completed, from the beginning of the part
   * @return how long the nodes took for it: its length, plus the growth of the backlog
   */
  long pause(long lengthNanos, long lastResponseNanos) {
    long before = backlogNanos;
    long usualNanos = minLatencyNanos == Long.MAX_VALUE ? 0 : minLatencyNanos;
    backlogNanos = Math.max(0, lastResponseNanos - lengthNanos - usualNanos - allowanceNanos);
    pausedAtNanos += lengthNanos;
    return Math.max(1, lengthNanos + backlogNanos - before);
  }
}
