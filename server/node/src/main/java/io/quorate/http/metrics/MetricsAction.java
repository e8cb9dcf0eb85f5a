package io.quorate.http.metrics;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.access.Credentials;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.AcceptHeader;
import io.quorate.process.Background;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.Replica;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Function;

/**
 * The Prometheus endpoint. Serves OpenMetrics if the client prefers it, and the Prometheus text
 * format otherwise. The node's event loop reads the values that it owns. A background thread loads
 * the client library and renders the text, so a node that is never scraped never loads the library.
 */
public final class MetricsAction implements Action {

  private static final AsciiString VARY =
      Response.field(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT);

  private final Replica replica;
  private final Credentials credentials;
  private final HttpCounts counts;
  private final int maxWatches;
  private final Background background = new Background("metrics");

  public MetricsAction(
      Replica replica, Credentials credentials, HttpCounts counts, int maxWatches) {
    this.replica = replica;
    this.credentials = credentials;
    this.counts = counts;
    this.maxWatches = maxWatches;
  }

  @Override
  public void handle(Exchange exchange) {
    boolean openMetrics =
        AcceptHeader.prefers(
            exchange.request().headers().getAll(HttpHeaderNames.ACCEPT),
            "application/openmetrics-text",
            "text/plain");
    AsyncResponse.respond(
        exchange,
        replica
            .measures()
            .thenCompose(measures -> background.call(() -> render(measures, openMetrics))),
        Function.identity());
  }

  private Response render(Measures measures, boolean openMetrics) throws IOException {
    MetricFamilies families = new MetricFamilies();
    RequestMetrics.addTo(families, counts);
    NodeMetrics.addTo(families, measures, replica.notReadyReason().isEmpty());
    NodeMetrics.addTo(families, replica.store().clientSlots());
    families.add(Metric.WATCHERS_LIMIT, maxWatches);
    AccessMetrics.addTo(families, credentials.status(), counts);
    RuntimeMetrics.addTo(families);
    ExpositionFormats formats = ExpositionFormats.init();
    ExpositionFormatWriter writer =
        openMetrics
            ? formats.getOpenMetricsTextFormatWriter()
            : formats.getPrometheusTextFormatWriter();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    writer.write(text, new MetricSnapshots(families.all()));
    return Response.of(
            HttpResponseStatus.OK,
            new AsciiString(writer.getContentType()),
            Unpooled.wrappedBuffer(text.toByteArray()))
        .with(VARY);
  }
}
