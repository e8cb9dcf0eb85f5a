package io.quorate.charts.file;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Reordering;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.StalenessPrediction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a sweep's records as JSON. */
final class SweepWriter {
  private static final JsonFactory JSON = new JsonFactory();

  private final JsonGenerator json;

  private SweepWriter(JsonGenerator json) {
    this.json = json;
  }

  static byte[] json(Sweep sweep) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.setPrettyPrinter(new DefaultPrettyPrinter());
      new SweepWriter(json).write(sweep);
      json.writeRaw('\n');
    }
    return bytes.toByteArray();
  }

  private void write(Sweep sweep) throws IOException {
    json.writeStartObject();
    json.writeNumberField("schema", Sweep.SCHEMA);
    json.writeStringField("started_at", sweep.startedAt());
    json.writeBooleanField("complete", sweep.complete());
    texts("command", sweep.command());
    write(sweep.settings());
    write(sweep.machine());
    json.writeArrayFieldStart("results");
    for (Sweep.Result result : sweep.results()) {
      write(result);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("completions");
    for (Sweep.Completions completions : sweep.completions()) {
      write(completions);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("links");
    for (Sweep.Link link : sweep.links()) {
      write(link);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("staleness");
    for (Staleness staleness : sweep.staleness()) {
      write(sweep.settings(), staleness);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("residuals");
    for (Residual residual : Residual.of(sweep)) {
      write(residual);
    }
    json.writeEndArray();
    write(sweep.reordering());
    write(sweep.proof());
    json.writeEndObject();
  }

  private void write(Sweep.Settings settings) throws IOException {
    json.writeObjectFieldStart("settings");
    json.writeStringField("leader", settings.leader());
    json.writeNumberField("followers", settings.followers());
    write(settings.topology());
    json.writeStringField("fsync", settings.fsync());
    enumField("mode", settings.mode());
    json.writeNumberField("connections", settings.connections());
    numberField("rate", settings.rate());
    enumField("arrivals", settings.arrivals());
    numberField("reads", settings.reads());
    enumField("read_from", settings.readFrom());
    json.writeNumberField("keys", settings.keys());
    enumField("key_distribution", settings.keyDistribution());
    numberField("theta", settings.theta());
    json.writeNumberField("min_value_bytes", settings.minValueBytes());
    json.writeNumberField("max_value_bytes", settings.maxValueBytes());
    Long writes = settings.writes();
    if (writes == null) {
      json.writeNullField("writes");
    } else {
      json.writeNumberField("writes", writes);
    }
    numberField("duration_s", settings.durationSeconds());
    json.writeStringField("warmup", settings.warmup());
    json.writeNumberField("rounds", settings.rounds());
    json.writeNumberField("timeout_ms", settings.timeoutMs());
    json.writeNumberField("seed", settings.seed());
    json.writeEndObject();
  }

  private void write(Topology topology) throws IOException {
    numberField("min_delay_ms", topology.minMs());
    numberField("max_delay_ms", topology.maxMs());
    json.writeStringField("topology", topology.example());
    json.writeArrayFieldStart("link_delays");
    for (Topology.Link link : topology.links()) {
      json.writeStartObject();
      numberField("min_delay_ms", link.minMs());
      numberField("max_delay_ms", link.maxMs());
      json.writeStringField("crossing", link.crossing());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void write(@Nullable Reordering reordering) throws IOException {
    if (reordering == null) {
      json.writeNullField("reordering");
      return;
    }
    json.writeObjectFieldStart("reordering");
    json.writeArrayFieldStart("quorums");
    for (Reordering.AtQuorum quorum : reordering.quorums()) {
      json.writeStartObject();
      json.writeNumberField("quorum", quorum.quorum());
      json.writeNumberField("received", quorum.received());
      json.writeNumberField("out_of_order", quorum.outOfOrder());
      json.writeNumberField("skipped", quorum.skipped());
      numberField("mean_overtaken_keys", quorum.meanOvertakenKeys());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeNumberField("overtaken_keys", reordering.overtakenKeys());
    json.writeEndObject();
  }

  private void write(Sweep.Machine machine) throws IOException {
    json.writeObjectFieldStart("machine");
    json.writeStringField("os", machine.os());
    json.writeStringField("java", machine.java());
    json.writeNumberField("processors", machine.processors());
    json.writeStringField("server", machine.server());
    json.writeStringField("loadgen", machine.loadgen());
    json.writeEndObject();
  }

  private void write(Sweep.Result result) throws IOException {
    json.writeStartObject();
    enumField("load", result.load());
    enumField("mode", result.mode());
    json.writeNumberField("connections", result.connections());
    numberField("rate_asked", result.targetRate());
    enumField("lag", result.delay());
    json.writeNumberField("quorum", result.quorum());
    enumField("operation", result.operation());
    json.writeNumberField("count", result.count());
    json.writeNumberField("errors", result.errors());
    numberField("seconds", result.seconds());
    numberField("per_second", result.perSecond());
    intervalField("per_second_interval", result.perSecondInterval());
    Boolean reached = result.rateReached();
    if (reached == null) {
      json.writeNullField("rate_reached");
    } else {
      json.writeBooleanField("rate_reached", reached);
    }
    write(result.late());
    write(result.latency());
    spectrum(result.spectrum());
    json.writeNumberField("rounds", result.rounds());
    json.writeNumberField("blocks", result.blocks());
    json.writeBooleanField("complete", result.complete());
    json.writeStringField("histogram_file", result.histogramFile());
    json.writeStringField("hlog_tag", result.hlogTag());
    json.writeEndObject();
  }

  private void spectrum(List<Sweep.Point> points) throws IOException {
    json.writeArrayFieldStart("spectrum");
    for (Sweep.Point point : points) {
      json.writeArray(new double[] {point.percentile(), point.us()}, 0, 2);
    }
    json.writeEndArray();
  }

  private void write(Sweep.Settings settings, Staleness staleness) throws IOException {
    json.writeStartObject();
    json.writeNumberField("quorum", staleness.quorum());
    json.writeNumberField("reads", staleness.reads());
    json.writeNumberField("stale", staleness.stale());
    numberField(
        "predicted_stale", StalenessPrediction.of(settings, staleness.quorum()).staleShare());
    write(staleness.timeToVisible());
    spectrum(staleness.spectrum());
    json.writeEndObject();
  }

  private void write(Sweep.@Nullable Late late) throws IOException {
    if (late == null) {
      json.writeNullField("late_us");
      return;
    }
    json.writeObjectFieldStart("late_us");
    numberField("p99", late.p99());
    numberField("max", late.max());
    json.writeEndObject();
  }

  private void write(Sweep.@Nullable Latency latency) throws IOException {
    if (latency == null) {
      json.writeNullField("latency");
      return;
    }
    json.writeObjectFieldStart("latency");
    for (Statistic statistic : Statistic.values()) {
      Sweep.Figure figure = latency.of(statistic);
      json.writeObjectFieldStart(EnumNames.of(statistic));
      numberField("value_us", figure.us());
      json.writeNumberField("beyond", figure.beyond());
      numberField("low_us", figure.low());
      numberField("high_us", figure.high());
      intervalField("interval_us", figure.interval());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  private void write(Sweep.Completions completions) throws IOException {
    json.writeStartObject();
    json.writeNumberField("quorum", completions.quorum());
    json.writeArrayFieldStart("followers");
    long writes = completions.writes();
    for (Sweep.Completion completion : completions.followers()) {
      json.writeStartObject();
      json.writeStringField("follower", completion.follower());
      json.writeNumberField("count", completion.count());
      numberField("share", writes == 0 ? 0 : (double) completion.count() / writes);
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private void write(Sweep.Link link) throws IOException {
    json.writeStartObject();
    json.writeStringField("follower", link.follower());
    json.writeNumberField("count", link.count());
    numberField("p50_us", link.p50());
    numberField("p90_us", link.p90());
    numberField("p99_us", link.p99());
    numberField("max_us", link.max());
    json.writeEndObject();
  }

  private void write(Residual residual) throws IOException {
    json.writeStartObject();
    enumField("load", residual.load());
    json.writeNumberField("quorum", residual.quorum());
    json.writeStringField("at", EnumNames.of(residual.statistic()));
    json.writeNumberField("predicted_us", residual.predicted());
    json.writeNumberField("measured_us", residual.measured());
    json.writeNumberField("residual_us", residual.raw());
    Double beyond = residual.beyondBaseline();
    if (beyond == null) {
      json.writeNullField("beyond_baseline_us");
    } else {
      json.writeNumberField("beyond_baseline_us", beyond);
    }
    json.writeEndObject();
  }

  private void write(Sweep.@Nullable Proof proof) throws IOException {
    if (proof == null) {
      json.writeNullField("proof");
      return;
    }
    json.writeObjectFieldStart("proof");
    json.writeBooleanField("converged", proof.converged());
    json.writeNumberField("nodes", proof.nodes());
    json.writeNumberField("keys", proof.keys());
    json.writeStringField("digest", proof.digest());
    texts("problems", proof.problems());
    json.writeEndObject();
  }

  private void intervalField(String name, @Nullable Interval interval) throws IOException {
    json.writeFieldName(name);
    if (interval == null) {
      json.writeNull();
    } else {
      json.writeArray(new double[] {interval.low(), interval.high()}, 0, 2);
    }
  }

  private void texts(String name, List<String> texts) throws IOException {
    json.writeArrayFieldStart(name);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private void enumField(String name, @Nullable Enum<?> constant) throws IOException {
    json.writeStringField(name, constant == null ? null : EnumNames.of(constant));
  }

  private void numberField(String name, @Nullable Double number) throws IOException {
    if (number == null) {
      json.writeNullField(name);
      return;
    }
    if (!Double.isFinite(number) || number < 0) {
      throw new IllegalArgumentException(name + " is " + number);
    }
    json.writeNumberField(name, number);
  }
}
