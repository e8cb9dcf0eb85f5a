package io.quorate.http.metrics;

import io.quorate.access.Credentials;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.metrics.MetricFamilies.Sample;
import java.util.List;

/** Metrics for certificates and token files. Empty if none are configured. */
final class AccessMetrics {

  private AccessMetrics() {}

  static void addTo(MetricFamilies families, Credentials.SecurityStatus access, HttpCounts counts) {
    Long days = access.daysLeft();
    families.add(Metric.CERTIFICATE_DAYS_LEFT, days == null ? List.of() : List.of(Sample.of(days)));
    families.add(
        Metric.CREDENTIALS_STALE,
        access.problems().entrySet().stream()
            .map(file -> Sample.of(file.getValue().isPresent() ? 1 : 0, "files", file.getKey()))
            .toList());
    if (access.tls() == Credentials.Tls.OFF) {
      return;
    }
    long failed = counts.failedHandshakes.sum();
    families.add(
        Metric.TLS_HANDSHAKES_TOTAL,
        List.of(
            Sample.of(Math.max(0, counts.handshakes.sum() - failed), "outcome", "done"),
            Sample.of(failed, "outcome", "failed")));
  }
}
