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
import java.util.stream.Stream;

/**
 * A {@code bench.json} that may be published: every row of its tables, measured on one commit in
 * enough rounds. Rows that it skipped for a missing tool may come from a supplement, which is a
 * second run of that commit on the same machine.
 */
final class PublishedRun {
  static final int MIN_ROUNDS = 3;

  private final JsonNode json;
  private final JsonNode supplement;
  private final Map<String, JsonNode> rows = new LinkedHashMap<>();

  PublishedRun(JsonNode json) {
    this(json, Json.MAPPER.missingNode());
  }

  /**
   * @param supplement a missing node if there is none
   * @throws IllegalArgumentException with the reason why the run cannot be published
   */
  PublishedRun(JsonNode json, JsonNode supplement) {
    this.json = json;
    this.supplement = supplement;
    json.path("rows").forEach(row -> rows.put(row.path("row").asText(), row));
    if (!supplement.isMissingNode()) {
      addSupplement();
    }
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

  /** A measured row is never replaced, so that nobody can repeat it until it looks better. */
  private void addSupplement() {
    for (String field : List.of("commit", "machine", "rounds", "turn_seconds")) {
      require(
          json.path(field).equals(supplement.path(field)), "its supplement differs in " + field);
    }
    for (JsonNode row : supplement.path("rows")) {
      String id = row.path("row").asText();
      JsonNode replaced = rows.put(id, row);
      require(
          replaced != null && replaced.path("verdict").asText().equals("skipped"),
          "it did not skip " + id + ", which its supplement has");
    }
  }

  /** A missing node if there is none. */
  JsonNode supplement() {
    return supplement;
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
    return Stream.of(json, supplement)
        .flatMap(run -> run.path("warm_ups").valueStream())
        .map(time -> Json.MAPPER.convertValue(time, WarmUpTime.class))
        .toList();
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
