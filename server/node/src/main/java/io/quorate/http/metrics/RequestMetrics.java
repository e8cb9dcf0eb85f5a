package io.quorate.http.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.RequestKind;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.metrics.MetricFamilies.Sample;
import io.quorate.http.metrics.MetricFamilies.Timed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Metrics for the requests that this process has handled, in either role. */
final class RequestMetrics {

  private RequestMetrics() {}

  static void addTo(MetricFamilies families, HttpCounts counts) {
    families.add(
        Metric.WRITES_TOTAL, byOutcome(counts, RequestKind.WRITE, RequestOutcome::writeLabel));
    families.add(
        Metric.READS_TOTAL, byOutcome(counts, RequestKind.READ, RequestOutcome::readLabel));
    families.add(Metric.REFUSALS_TOTAL, refusals(counts));
    families.addHistogram(
        Metric.WRITE_DURATION_SECONDS,
        counts.writes().entrySet().stream()
            .map(
                entry ->
                    new Timed(entry.getValue(), Labels.of("w", Integer.toString(entry.getKey()))))
            .toList());
    families.add(Metric.CONNECTIONS, counts.connections.get());
    families.add(Metric.CONNECTIONS_REFUSED_TOTAL, counts.refusedConnections.sum());
    families.add(Metric.BACKUP_TIMESTAMP_SECONDS, counts.backupMillis.get() / 1e3);
  }

  private static List<Sample> byOutcome(
      HttpCounts counts, RequestKind kind, Function<RequestOutcome, String> outcome) {
    Map<String, Long> byOutcome = new TreeMap<>();
    for (RequestOutcome result : RequestOutcome.values()) {
      byOutcome.merge(outcome.apply(result), counts.responses(kind, result), Long::sum);
    }
    return byOutcome.entrySet().stream()
        .map(entry -> Sample.of(entry.getValue(), "outcome", entry.getKey()))
        .toList();
  }

  private static List<Sample> refusals(HttpCounts counts) {
    List<Sample> samples = new ArrayList<>();
    for (RequestKind kind : RequestKind.values()) {
      for (RequestOutcome result : RequestOutcome.values()) {
        if (result.isRefusal()) {
          samples.add(
              Sample.of(
                  counts.responses(kind, result),
                  "request",
                  kind.label(),
                  "reason",
                  result.label()));
        }
      }
    }
    return samples;
  }
}
