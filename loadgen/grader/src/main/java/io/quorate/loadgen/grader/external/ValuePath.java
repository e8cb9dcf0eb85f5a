package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a response has a key's value, such as <code>data.{key}.value</code>. In a list, <code>{key}
 * </code> selects the last entry that contains the key. Without steps, the value is the whole body.
 */
record ValuePath(List<String> steps) {
  private static final String KEY = "{key}";
  private static final List<String> TOMBSTONES =
      List.of("deleted", "is_deleted", "isDeleted", "tombstone");

  static ValuePath parse(String text) {
    return new ValuePath(
        Pattern.compile("^\\$|[./\\[\\]]")
            .splitAsStream(text)
            .filter(step -> !step.isEmpty())
            .toList());
  }

  /** A body as JSON; one that is not JSON becomes a string. */
  static JsonNode document(Response response) {
    JsonNode json = response.json();
    return json.isMissingNode()
        ? Json.MAPPER
            .getNodeFactory()
            .textNode(new String(response.body(), StandardCharsets.UTF_8).strip())
        : json;
  }

  /** The shortest path to a known value, if the document has it. */
  static Optional<ValuePath> find(JsonNode node, String key, String value) {
    if (node.isTextual()) {
      return node.asText().contains(value)
          ? Optional.of(new ValuePath(List.of()))
          : Optional.empty();
    }
    List<String> steps = new ArrayList<>(List.of(KEY));
    node.fieldNames().forEachRemaining(steps::add);
    steps.remove(key);
    if (node.isArray() && child(node, KEY, key).isMissingNode()) {
      IntStream.range(0, node.size()).mapToObj(Integer::toString).forEach(steps::add);
    }
    return steps.stream()
        .filter(step -> !child(node, step, key).isMissingNode())
        .flatMap(
            step -> find(child(node, step, key), key, value).map(rest -> rest.under(step)).stream())
        .min(
            Comparator.comparing((ValuePath path) -> !path.hasKey())
                .thenComparingInt(path -> path.steps.size()));
  }

  private ValuePath under(String step) {
    return new ValuePath(Stream.concat(Stream.of(step), steps.stream()).toList());
  }

  boolean hasKey() {
    return steps.contains(KEY);
  }

  /** The text at this path; empty if there is none, or if its entry is marked as deleted. */
  String read(JsonNode document, String key) {
    JsonNode node = document;
    for (String step : steps) {
      if (TOMBSTONES.stream().map(node::path).anyMatch(JsonNode::booleanValue)) {
        return "";
      }
      node = child(node, step, key);
    }
    return node.isTextual() ? node.asText() : "";
  }

  private static JsonNode child(JsonNode node, String step, String key) {
    if (!node.isArray()) {
      return node.path(step.equals(KEY) ? key : step);
    }
    if (step.equals(KEY)) {
      return node.valueStream()
          .filter(entry -> entry.valueStream().anyMatch(field -> key.equals(field.textValue())))
          .reduce(Json.MAPPER.missingNode(), (earlier, later) -> later);
    }
    return step.matches("\\d{1,9}") ? node.path(Integer.parseInt(step)) : Json.MAPPER.missingNode();
  }

  @Override
  public String toString() {
    return steps.isEmpty() ? "." : String.join(".", steps);
  }
}
