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
    families.gauge(
        "quorate_certificate_days_left",
        "Full days until this node's certificate or one of its issuers expires; absent without TLS.",
        days == null ? List.of() : List.of(Sample.of(days)));
    families.gauge(
        "quorate_credentials_stale",
        "1 if these files have changed and cannot be used, so the previous credentials remain in use.",
        access.problems().entrySet().stream()
            .map(file -> Sample.of(file.getValue().isPresent() ? 1 : 0, "files", file.getKey()))
            .toList());
    if (access.tls() == Credentials.Tls.OFF) {
      return;
    }
    long failed = counts.failedHandshakes.sum();
    families.counter(
        "quorate_tls_handshakes",
        "TLS handshakes, by their outcome.",
        List.of(
            Sample.of(Math.max(0, counts.handshakes.sum() - failed), "outcome", "done"),
            Sample.of(failed, "outcome", "failed")));
  }
}
