package io.quorate.activity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the activity of several intervals and nodes, for one {@link Viewer}. Not thread-safe. */
public final class ActivityReport {
  /** The most rows of a list. */
  public static final int MAX_ROWS = 100;

  /** Refusals with the same client, operation, reason and node. */
  public record Refusals(RequestSummary latest, long count) {}

  private final TrafficRates reads = new TrafficRates();
  private final TrafficRates writes = new TrafficRates();
  private final TrafficRates watchBytes = new TrafficRates();
  private final List<RequestSummary> slow = new ArrayList<>();
  private final Map<RequestSummary.Group, Refusals> refusals = new HashMap<>();
  private double refusedPerSecond;
  private long windowMillis;
  private boolean estimated;

  /** Accounts for a source that covers this much time. */
  public void addWindow(long millis, boolean isEstimated) {
    windowMillis = Math.max(windowMillis, millis);
    estimated |= isEstimated;
  }

  public void addSlow(RequestSummary request) {
    slow.add(request);
  }

  /** Adds refusals that are later than those of their group so far. */
  public void addRefusals(RequestSummary latest, long count) {
    refusals.merge(
        latest.group(),
        new Refusals(latest, count),
        (earlier, later) -> new Refusals(later.latest(), earlier.count() + later.count()));
  }

  public void addRefusedRate(double perSecond) {
    refusedPerSecond += perSecond;
  }

  public long windowMillis() {
    return windowMillis;
  }

  public boolean isEstimated() {
    return estimated;
  }

  public TrafficRates reads() {
    return reads;
  }

  public TrafficRates writes() {
    return writes;
  }

  /** The bytes of events that watches send. */
  public TrafficRates watchBytes() {
    return watchBytes;
  }

  public double refusedPerSecond() {
    return refusedPerSecond;
  }

  public List<RequestSummary> slowest(int limit) {
    return slow.stream()
        .sorted(Comparator.comparingLong(RequestSummary::durationNanos).reversed())
        .limit(limit)
        .toList();
  }

  public List<Refusals> mostRefused(int limit) {
    return refusals.values().stream()
        .sorted(Comparator.comparingLong(Refusals::count).reversed())
        .limit(limit)
        .toList();
  }
}
