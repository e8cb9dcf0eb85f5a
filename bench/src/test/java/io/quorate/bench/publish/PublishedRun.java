package io.quorate.bench.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Versions;
import io.quorate.bench.results.WarmUpTime;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@code bench.json} that may be published: every row of its tables, measured on one commit in
 * enough rounds.
 */
final class PublishedRun {
  private static final int MIN_ROUNDS = 3;

  private final JsonNode json;
  private final Map<String, JsonNode> rows = new LinkedHashMap<>();

  /**
   * @throws IllegalArgumentException with the reason why the run cannot be published
   */
  PublishedRun(JsonNode json) {
    this.json = json;
    json.path("rows").forEach(row -> rows.put(row.path("row").asText(), row));
    require(Versions.isCleanCommit(text("commit")), "its commit is '" + text("commit") + "'");
    require(json.path("rounds").asInt() >= MIN_ROUNDS, "it has too few rounds");
    for (Row row : Section.allRows()) {
      JsonNode result = result(row);
      require(
          result.path("median").isNumber(),
          row.id() + " is " + result.path("verdict").asText("missing"));
      require(
          !isComparison(row) || comparison(row).operands().quorate().size() >= MIN_ROUNDS,
          row.id() + " has too few rounds");
    }
  }

  private static void require(boolean condition, String reason) {
    if (!condition) {
      throw new IllegalArgumentException("bench.json cannot be published: " + reason);
    }
  }

  /** A field of the run. */
  JsonNode field(String name) {
    return json.path(name);
  }

  String text(String name) {
    return field(name).asText();
  }

  /** The version that a tool reported. */
  String version(String tool) {
    String version = field("tools").path(tool).asText();
    require(version.matches("[0-9.]+"), "it has no version of " + tool);
    return version;
  }

  Machine machine() {
    return Json.MAPPER.convertValue(field("machine"), Machine.class);
  }

  List<WarmUpTime> warmUps() {
    return List.of(Json.MAPPER.convertValue(field("warm_ups"), WarmUpTime[].class));
  }

  boolean isComparison(Row row) {
    return !row.divisor().isEmpty() || result(row).hasNonNull("operands");
  }

  Comparison comparison(Row row) {
    require(result(row).hasNonNull("operands"), row.id() + " has no operands");
    return new Comparison(
        row.subject(), Json.MAPPER.convertValue(result(row).get("operands"), Operands.class));
  }

  Samples samples(Row row) {
    return new Samples(
        result(row).path("samples").valueStream().map(JsonNode::doubleValue).toList());
  }

  private JsonNode result(Row row) {
    return rows.getOrDefault(row.id(), Json.MAPPER.missingNode());
  }
}
