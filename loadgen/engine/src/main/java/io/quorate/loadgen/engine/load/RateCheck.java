package io.quorate.loadgen.engine.load;

/**
 * Whether an open loop's requests completed at the scheduled rate, within 1 %. If the nodes'
 * capacity is below the rate, each request waits longer than the one before it: in each second of
 * the run, latency grows by the missing share of a second. So the rate is reached if 99 % of the
 * requests succeeded, and the regression line through their latencies rises by no more than 1 % of
 * the time, not counting what chance explains at this spread. Memory use does not grow with the
 * requests.
 */
final class RateCheck {
  private static final double SHARE = 0.99;

  /** Chance explains this many standard errors of the slope. */
  private static final double STANDARD_ERRORS = 3;

  /** A total rise that is tolerated: a node that slows down once by this much still keeps up. */
  private static final double SLACK_SECONDS = 2e-3;

  private static final int MIN_SAMPLES = 3;
  private static final double NANOS_PER_SECOND = 1e9;

  private long started;
  private long succeeded;
  private double lastStart;

  // Welford's running moments of intended start and latency, seconds.
  private double meanStart;
  private double meanLatency;
  private double startSquares;
  private double latencySquares;
  private double products;

  /** A request was due. */
  void started() {
    started++;
  }

  /**
   * A request succeeded.
   *
   * @param intendedNanos when it was due, from the start of the schedule
   * @param nowNanos by the same clock
   */
  void succeeded(long intendedNanos, long nowNanos) {
    succeeded++;
    double start = intendedNanos / NANOS_PER_SECOND;
    double latency = (nowNanos - intendedNanos) / NANOS_PER_SECOND;
    double startBefore = start - meanStart;
    double latencyBefore = latency - meanLatency;
    meanStart += startBefore / succeeded;
    meanLatency += latencyBefore / succeeded;
    startSquares += startBefore * (start - meanStart);
    latencySquares += latencyBefore * (latency - meanLatency);
    products += startBefore * (latency - meanLatency);
    lastStart = Math.max(lastStart, start);
  }

  /** Whether the requests so far reached the rate. */
  boolean isReached() {
    if (succeeded < SHARE * started) {
      return false;
    }
    if (succeeded < MIN_SAMPLES || startSquares == 0) {
      return true;
    }
    double slope = products / startSquares;
    double unexplained = Math.max(0, latencySquares - slope * products);
    double standardError = Math.sqrt(unexplained / (succeeded - 2) / startSquares);
    double slack = SLACK_SECONDS / lastStart;
    return slope <= 1 / SHARE - 1 + STANDARD_ERRORS * standardError + slack;
  }
}
