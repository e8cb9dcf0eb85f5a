package io.quorate.http.activity;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** One node's share of the activity, per second. */
record NodeRates(double reads, double writes, double refused) {
  void write(JsonGenerator json) throws IOException {
    ActivityWriter.writeRate(json, "reads_per_second", reads);
    ActivityWriter.writeRate(json, "writes_per_second", writes);
    ActivityWriter.writeRate(json, "refused_per_second", refused);
  }
}
