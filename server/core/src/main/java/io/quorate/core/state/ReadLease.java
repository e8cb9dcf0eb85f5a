package io.quorate.core.state;

/**
 * The leader's side of a {@link ReadLeasePromise}. The monotonic clock stops while the machine is
 * suspended, but the wall clock does not. So any change of the offset between the two counts as
 * time that has passed. Setting the wall clock thus costs a renewal, and never extends a read
 * lease.
 *
 * @param untilNanos when the read lease expires if the offset stays the same; {@link
 *     Long#MIN_VALUE} if there is no read lease, and {@link Long#MAX_VALUE} if none is needed
 * @param wallOffsetMillis the offset, see {@link #offsetMillis}
 */
public record ReadLease(long untilNanos, long wallOffsetMillis) {
  public static final ReadLease NONE = new ReadLease(Long.MIN_VALUE, 0);

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Longer than any read lease, and far from an overflow. */
  private static final long MAX_STEP_MILLIS = Integer.MAX_VALUE;

  /** How far the wall clock is ahead of the monotonic clock. */
  public static long offsetMillis(long wallMillis, long nowNanos) {
    return wallMillis - nowNanos / NANOS_PER_MILLI;
  }

  /** When the read lease expires, given the current offset. */
  public long endNanos(long offsetMillis) {
    if (untilNanos == Long.MIN_VALUE || untilNanos == Long.MAX_VALUE) {
      return untilNanos;
    }
    long stepMillis = Math.min(Math.abs(offsetMillis - wallOffsetMillis), MAX_STEP_MILLIS);
    return untilNanos - stepMillis * NANOS_PER_MILLI;
  }

  public boolean holds(long wallMillis, long nowNanos) {
    return nowNanos < endNanos(offsetMillis(wallMillis, nowNanos));
  }

  /** Whichever lasts longer: this read lease, or one that was requested later. */
  public ReadLease renewedBy(ReadLease later) {
    return endNanos(later.wallOffsetMillis) > later.untilNanos ? this : later;
  }
}
