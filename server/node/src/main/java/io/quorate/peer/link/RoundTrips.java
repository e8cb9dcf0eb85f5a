package io.quorate.peer.link;

import io.quorate.metrics.DurationCounts;
import io.quorate.metrics.Durations;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * How long batches of appends take on one link: from the moment the last byte of a batch was handed
 * to the socket to the moment the leader's loop receives the reply. This includes the network both
 * ways, the follower, and the wait for this loop. It excludes the injected delay and the wait for
 * the send window, both of which end before the batch is handed to the socket.
 *
 * <p>A batch counts once, however many writes are in it, when the follower replies, whatever the
 * verdict. A batch does not count if its reply is lost, comes too late, or comes before the whole
 * batch is sent. Only a leader sends batches, and each leadership has links of its own, so all
 * counts belong to one leadership.
 *
 * <p>Owned by the leader's loop. Exact to half a microsecond, or a thousandth of the value.
 */
final class RoundTrips {

  private static final double NANOS_PER_MICRO = 1_000.0;

  private final Histogram nanos =
      new Histogram(TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MINUTES.toNanos(1), 3);

  /** The same in buckets: those of several nodes can be added up, percentiles cannot. */
  private final Durations durations = new Durations();

  /** Records the reply to a batch. For the percentiles, more than a minute counts as a minute. */
  void add(long sentNanos, long nowNanos) {
    durations.add(nowNanos - sentNanos);
    nanos.recordValue(Math.min(nowNanos - sentNanos, nanos.getHighestTrackableValue()));
  }

  DurationCounts counts() {
    return durations.counts();
  }

  RoundTrip summary() {
    return new RoundTrip(
        nanos.getTotalCount(),
        nanos.getValueAtPercentile(50) / NANOS_PER_MICRO,
        nanos.getValueAtPercentile(90) / NANOS_PER_MICRO,
        nanos.getValueAtPercentile(99) / NANOS_PER_MICRO,
        nanos.getMaxValue() / NANOS_PER_MICRO);
  }
}
