package io.quorate.bench.tools;

import io.quorate.charts.json.JsonValue;
import io.quorate.command.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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
    JsonValue root =
        JsonValue.parseObject(("{\"benchmarks\":" + json + "}").getBytes(StandardCharsets.UTF_8));
    List<JsonValue> benchmarks = root == null ? null : root.getObjects("benchmarks");
    if (benchmarks == null) {
      throw ToolOutput.unreadable("JMH", "array of benchmarks", json);
    }
    List<Double> bytes =
        benchmarks.stream()
            .filter(each -> benchmark.equals(each.getString("benchmark")))
            .map(JmhReport::allocated)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (bytes == null) {
      throw ToolOutput.unreadable("JMH", ALLOCATED + " of " + benchmark, json);
    }
    return new Samples(bytes);
  }

  private static @Nullable List<Double> allocated(JsonValue benchmark) {
    JsonValue metrics = benchmark.getObject("secondaryMetrics");
    JsonValue metric = metrics == null ? null : metrics.getObject(ALLOCATED);
    List<Double> raw = metric == null ? List.of() : metric.getDoubles("rawData");
    return raw.isEmpty() ? null : raw;
  }
}
