package io.quorate.it.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;

/** The schemas of an OpenAPI description, and whether they accept additions. */
record SchemaTree(JsonNode root) {
  private static final String OPEN_ENUM = "x-extensible-enum";
  private static final String OTHER_FIELDS = "additionalProperties";

  static SchemaTree parse(String yaml) {
    Object description = new Yaml().load(yaml);
    return new SchemaTree(new ObjectMapper().valueToTree(description));
  }

  /** A copy whose schemas refuse every field and value that they do not name. */
  JsonNode closed() {
    JsonNode copy = root.deepCopy();
    close(copy);
    return copy;
  }

  private static void close(JsonNode node) {
    node.forEach(SchemaTree::close);
    if (node instanceof ObjectNode schema) {
      if (schema.has("properties") && schema.path(OTHER_FIELDS).isBoolean()) {
        schema.put(OTHER_FIELDS, false);
      }
      if (schema.has(OPEN_ENUM)) {
        schema.set("enum", schema.remove(OPEN_ENUM));
      }
    }
  }

  /** The values of all open enumerations. */
  Set<String> enumValues() {
    Set<String> values = new HashSet<>();
    root.findValues(OPEN_ENUM).forEach(list -> list.forEach(value -> values.add(value.asText())));
    return values;
  }

  /** Where a generated client would refuse a new field or value in the body of a response. */
  List<String> closedResponseSchemas() {
    Map<String, JsonNode> reached = new TreeMap<>();
    for (JsonNode responses : root.findValues("responses")) {
      responses.findValues("content").forEach(body -> collect(body, body.toString(), reached));
    }
    List<String> closed = new ArrayList<>();
    reached.forEach(
        (place, schema) -> {
          // The generators merge the parts of an allOf into the schema that has it.
          boolean isObject = schema.has("properties") || schema.has("allOf");
          boolean isOpen = schema.path(OTHER_FIELDS).asBoolean() || place.matches(".*/allOf/\\d+");
          if (schema.has("enum") || schema.has("const") || (isObject && !isOpen)) {
            closed.add(place);
          }
        });
    return closed;
  }

  private void collect(JsonNode node, String place, Map<String, JsonNode> reached) {
    if (reached.putIfAbsent(place, node) != null) {
      return;
    }
    if (node.has("$ref")) {
      String target = node.path("$ref").asText();
      collect(root.at(target.substring(1)), target, reached);
    }
    node.properties()
        .forEach(field -> collect(field.getValue(), place + "/" + field.getKey(), reached));
    for (int index = 0; node.isArray() && index < node.size(); index++) {
      collect(node.path(index), place + "/" + index, reached);
    }
  }
}
