package io.quorate.charts.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.Sweep;
import io.quorate.charts.json.Json;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.StalenessPrediction;
import java.util.List;
import java.util.Map;

/** Writes a sweep as JSON, with the derived fields that the file offers to other tools. */
final class SweepWriter {
  private SweepWriter() {}

  static String json(Sweep sweep) {
    ObjectNode json = Json.MAPPER.createObjectNode().put("schema", Sweep.SCHEMA);
    json.setAll(Json.MAPPER.<ObjectNode>valueToTree(sweep));
    requireValidNumbers(json);
    addRates(json.path("results"), sweep.results());
    addRates(json.path("zone_results"), sweep.zoneResults());
    for (int at = 0; at < sweep.completions().size(); at++) {
      long writes = Math.max(1, sweep.completions().get(at).writes());
      for (JsonNode follower : json.at("/completions/" + at + "/followers")) {
        ((ObjectNode) follower).put("share", follower.path("count").doubleValue() / writes);
      }
    }
    for (JsonNode staleness : json.path("staleness")) {
      int quorum = staleness.path("quorum").intValue();
      double predicted = StalenessPrediction.of(sweep.settings(), quorum).staleShare();
      moveToEnd(((ObjectNode) staleness).put("predicted_stale", predicted), "latency", "spectrum");
    }
    addResiduals(json.putArray("residuals"), sweep);
    if (!sweep.zoneResults().isEmpty()) {
      addResiduals(json.putArray("zone_residuals"), sweep.acrossZones());
    }
    moveToEnd(json, "reordering", "proof");
    return Json.pretty(json);
  }

  private static void addRates(JsonNode json, List<Sweep.Result> results) {
    for (int at = 0; at < results.size(); at++) {
      ObjectNode result = (ObjectNode) json.get(at);
      result.put("per_second", results.get(at).perSecond());
      moveToEnd(result, "per_second_interval", "rate_reached", "late_us", "latency", "spectrum");
      moveToEnd(result, "rounds", "blocks", "complete", "histogram_file", "hlog_tag");
    }
  }

  private static void addResiduals(ArrayNode residuals, Sweep sweep) {
    for (Residual residual : Residual.of(sweep)) {
      residuals
          .addObject()
          .putPOJO("load", residual.load())
          .put("quorum", residual.quorum())
          .putPOJO("at", residual.statistic())
          .put("predicted_us", residual.predicted())
          .put("measured_us", residual.measured())
          .put("residual_us", residual.raw())
          .put("beyond_baseline_us", residual.beyondBaseline());
    }
  }

  private static void moveToEnd(ObjectNode object, String... fields) {
    List.of(fields).forEach(field -> object.set(field, object.remove(field)));
  }

  private static void requireValidNumbers(JsonNode json) {
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      double number = field.getValue().doubleValue();
      if (field.getValue().isDouble() && !(Double.isFinite(number) && number >= 0)) {
        throw new IllegalArgumentException(field.getKey() + " is " + number);
      }
    }
    json.forEach(SweepWriter::requireValidNumbers);
  }
}
