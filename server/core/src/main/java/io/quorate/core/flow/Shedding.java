package io.quorate.core.flow;

/**
 * Decides whether to refuse a write whose turn has come, because it would time out before it is
 * confirmed and a later write would not. Under lasting overload, every write reaches the front just
 * before its deadline. If those took the links, no client would get a confirmation at all.
 */
final class Shedding {

  private final long linkTimeoutNanos;

  /** Until when the load counts as more than the timeouts of its writes allow. */
  private long sheddingUntilNanos = Long.MIN_VALUE;

  Shedding(long linkTimeoutNanos) {
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /**
   * A load that only just fits its timeouts loses no write. But once a write has been shed, the
   * next ones need a margin, because the latency varies. The newest write always has that margin.
   *
   * @param newestDeadlineNanos the deadline of the newest write in the same class
   */
  boolean sheds(
      FlowControl.Place<?> write, long newestDeadlineNanos, BackPressure pressure, long nowNanos) {
    long latencyNanos = pressure.latencyNanos(write.writeClass);
    long spareNanos = newestDeadlineNanos - nowNanos - latencyNanos;
    long marginNanos = nowNanos < sheddingUntilNanos ? Math.min(latencyNanos, spareNanos) / 2 : 0;
    long neededNanos = latencyNanos + marginNanos;
    long leftNanos = write.request.deadlineNanos() - nowNanos;
    // The latency may date from an earlier load, unless the write has spent its time in this one.
    boolean tooLate = leftNanos < Math.min(neededNanos, nowNanos - write.throttledNanos);
    boolean sheds =
        tooLate
            && !write.writeClass.isForLocks()
            && spareNanos >= 0
            && !pressure.isRetry(write.request);
    if (sheds) {
      sheddingUntilNanos = nowNanos + linkTimeoutNanos;
    }
    return sheds;
  }
}
