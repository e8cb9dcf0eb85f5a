package io.quorate.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.json.Json;

/** The table as JSON: schema {@value #SCHEMA}. */
final class JsonReport {
  static final String SCHEMA = "quorate-bench-1";

  private JsonReport() {}

  static String of(Run run) {
    ObjectNode json = Json.MAPPER.createObjectNode().put("schema", SCHEMA);
    json.setAll(Json.MAPPER.<ObjectNode>valueToTree(run));
    return Json.pretty(json.putPOJO("rows", run.results().stream().map(JsonReport::row).toList()));
  }

  private static ObjectNode row(Result result) {
    Row row = result.row();
    ObjectNode json = Json.MAPPER.createObjectNode();
    json.put("row", row.id()).put("figure", row.title()).put("unit", row.unit());
    json.put("verdict", result.verdict().label()).put("behind", result.measured());
    Samples figure = result.figure();
    if (figure == null) {
      json.putNull("median");
    } else {
      json.put("median", figure.median()).put("least", figure.min()).put("most", figure.max());
      json.putPOJO("samples", figure.values());
    }
    return json.putPOJO("target", row.target()).putPOJO("operands", result.operands());
  }
}
