package io.quorate.http.activity;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.activity.ActivityReport;
import java.io.IOException;

/**
 * One node's share of the activity, per second.
 *
 * @param windowMillis how long the node has sampled, which is 0 at its first request
 */
record NodeRates(
    double reads, double writes, double watchBytes, double refused, long windowMillis) {

  static NodeRates of(ActivityReport report) {
    return new NodeRates(
        report.reads().total(),
        report.writes().total(),
        report.watchBytes().total(),
        report.refusedPerSecond(),
        report.windowMillis());
  }

  void write(JsonGenerator json) throws IOException {
    ActivityWriter.writeRate(json, "reads_per_second", reads);
    ActivityWriter.writeRate(json, "writes_per_second", writes);
    ActivityWriter.writeRate(json, "watch_bytes_per_second", watchBytes);
    ActivityWriter.writeRate(json, "refused_per_second", refused);
    json.writeNumberField("window_ms", windowMillis);
  }
}
