package io.quorate.peer.link;

/**
 * Counts the bytes of the requests that have got a response on a link, over a little more than two
 * link timeouts. Owned by the core's loop.
 */
final class RecentTraffic {
  private static final int PERIODS_PER_TIMEOUT = 4;

  /** A ring of the current period and the complete ones before it. */
  private final long[] periods = new long[2 * PERIODS_PER_TIMEOUT + 1];

  private final long periodNanos;
  private int current;
  private long currentSinceNanos;

  RecentTraffic(long linkTimeoutNanos, long nowNanos) {
    this.periodNanos = linkTimeoutNanos / PERIODS_PER_TIMEOUT;
    this.currentSinceNanos = nowNanos;
  }

  void add(int bytes) {
    periods[current] += bytes;
  }

  /** A pause of the process ends only one period, so that it does not look like a narrow link. */
  void tick(long nowNanos) {
    if (nowNanos - currentSinceNanos >= periodNanos) {
      currentSinceNanos = nowNanos;
      current = (current + 1) % periods.length;
      periods[current] = 0;
    }
  }

  long bytes() {
    long sum = 0;
    for (long bytes : periods) {
      sum += bytes;
    }
    return sum;
  }
}
