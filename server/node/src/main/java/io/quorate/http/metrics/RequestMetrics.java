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
    families.counter(
        "quorate_writes",
        "PUT and DELETE requests for keys, and batches, by the outcome reported to the client.",
        byOutcome(counts, RequestKind.WRITE, RequestOutcome::writeLabel));
    families.counter(
        "quorate_reads",
        "GET and HEAD requests for keys, by the outcome reported to the client.",
        byOutcome(counts, RequestKind.READ, RequestOutcome::readLabel));
    families.counter("quorate_refusals", "Refused requests, by kind and reason.", refusals(counts));
    families.histogram(
        "quorate_write_duration_seconds",
        "Time from receiving a write that got a version to its response, by quorum.",
        counts.writes().entrySet().stream()
            .map(
                entry ->
                    new Timed(entry.getValue(), Labels.of("w", Integer.toString(entry.getKey()))))
            .toList());
    families.gauge(
        "quorate_connections",
        "Open connections, including those of other nodes.",
        counts.connections.get());
    families.counter(
        "quorate_connections_refused",
        "Connections refused because of MAX_CONNECTIONS.",
        List.of(Sample.of(counts.refusedConnections.sum())));
    families.gauge(
        "quorate_backup_timestamp_seconds",
        "Latest moment that a continuous backup can restore, as reported to this node; 0 if none.",
        counts.backupMillis.get() / 1e3);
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
