package io.quorate.bench.tools;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What JMH writes with {@code -rf json -prof gc}: an array with an object for each benchmark. */
public final class JmhReport {
  /** Bytes allocated per operation. */
  private static final String ALLOCATED = "gc.alloc.rate.norm";

  private JmhReport() {}

  /**
   * Bytes that one operation of a benchmark allocates, in each of its iterations.
   *
   * @param benchmark its class and method
   * @throws CommandException when this is not such a report, or the figure is missing
   */
  public static Samples bytesPerOperation(String json, String benchmark) throws CommandException {
    JsonNode benchmarks = Json.parse(json.getBytes(StandardCharsets.UTF_8));
    if (!benchmarks.isArray()) {
      throw ToolOutput.unreadable("JMH", "array of benchmarks", json);
    }
    List<Double> bytes =
        benchmarks
            .valueStream()
            .filter(each -> benchmark.equals(each.path("benchmark").textValue()))
            .limit(1)
            .flatMap(each -> each.at("/secondaryMetrics/" + ALLOCATED + "/rawData").valueStream())
            .flatMap(JsonNode::valueStream)
            .filter(JsonNode::isNumber)
            .map(JsonNode::doubleValue)
            .toList();
    if (bytes.isEmpty()) {
      throw ToolOutput.unreadable("JMH", ALLOCATED + " of " + benchmark, json);
    }
    return new Samples(bytes);
  }
}
