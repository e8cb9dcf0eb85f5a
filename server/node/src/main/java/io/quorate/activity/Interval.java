package io.quorate.activity;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/**
 * The samples of a few seconds. All event loops share them, and only a request that is selected
 * takes a lock. Thread-safe.
 */
public final class Interval {
  /** An entry of a table, without its key. */
  private static final long ENTRY_BYTES = 200 + Client.HEAP_BYTES;

  /** Three tables each for reads, writes and watches, the refusals, and the slow requests. */
  private static final int TABLES = 11;

  private static final int TABLES_WITH_KEYS = 8;

  final long startNanos;
  final int capacity;

  private final TrafficSamples reads;
  private final TrafficSamples writes;
  private final TrafficSamples watchBytes;
  private final SampleRate refusalRate = new SampleRate();
  private final HeavyHitters<RequestSummary> refusals;
  private long refused;

  /** The fastest comes first. */
  private final PriorityQueue<RequestSummary> slowest =
      new PriorityQueue<>(Comparator.comparingLong(RequestSummary::durationNanos));

  /** The duration of the last request that was too fast to stay in {@link #slowest}. */
  private volatile long slowNanos = -1;

  /**
   * @param capacity the entries of each table
   */
  Interval(int capacity, long startNanos) {
    this.startNanos = startNanos;
    this.capacity = capacity;
    this.reads = new TrafficSamples(capacity);
    this.writes = new TrafficSamples(capacity);
    this.watchBytes = new TrafficSamples(capacity);
    this.refusals = new HeavyHitters<>(capacity, RequestSummary::group);
  }

  /** The heap of an interval whose tables are full of the longest keys. */
  static long heapBytes(int capacity) {
    return capacity * (TABLES * ENTRY_BYTES + TABLES_WITH_KEYS * Key.MAX_BYTES);
  }

  public TrafficSamples reads() {
    return reads;
  }

  public TrafficSamples writes() {
    return writes;
  }

  /** Samples a part of a watch's stream. */
  public void addWatchBytes(Subject watched, Client client, int bytes) {
    int weight = watchBytes.rate().draw();
    if (weight > 0) {
      watchBytes.add(watched, client, (long) weight * bytes);
    }
  }

  public SampleRate refusalRate() {
    return refusalRate;
  }

  /** Adds a refusal that {@link #refusalRate} has selected. */
  public synchronized void addRefusal(RequestSummary request, int weight) {
    refused += weight;
    refusals.add(request, weight);
  }

  /** Whether a request of this duration may be among the slowest. */
  public boolean isSlow(long durationNanos) {
    return durationNanos > slowNanos;
  }

  public synchronized void addSlow(RequestSummary request) {
    slowest.add(request);
    if (slowest.size() > Math.min(capacity, ActivityReport.MAX_ROWS)) {
      slowNanos = slowest.remove().durationNanos();
    }
  }

  /**
   * Adds this interval to a report.
   *
   * @param windowNanos the length of all of this node's intervals in the report
   */
  synchronized void addTo(ActivityReport report, Viewer viewer, long windowNanos) {
    double seconds = windowNanos / 1e9;
    report.addWindow(
        TimeUnit.NANOSECONDS.toMillis(windowNanos),
        reads.isEstimated()
            || writes.isEstimated()
            || watchBytes.isEstimated()
            || refusalRate.hasSkipped()
            || refusals.hasEvicted());
    reads.addTo(report.reads(), viewer, seconds);
    writes.addTo(report.writes(), viewer, seconds);
    watchBytes.addTo(report.watchBytes(), viewer, seconds);
    slowest.stream().filter(viewer::sees).map(viewer::redact).forEach(report::addSlow);
    report.addRefusedRate(refused / seconds);
    for (var group : refusals.counts()) {
      if (viewer.sees(group.latest())) {
        report.addRefusals(viewer.redact(group.latest()), group.count());
      }
    }
  }
}
