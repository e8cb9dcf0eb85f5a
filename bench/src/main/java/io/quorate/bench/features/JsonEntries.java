package io.quorate.bench.features;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Keys and values in the JSON of the HTTP API, which the commands also use. */
final class JsonEntries {
  private JsonEntries() {}

  /** An object with the value, as text if it is UTF-8. */
  static ObjectNode withValue(byte[] value) {
    ObjectNode entry = Json.MAPPER.createObjectNode();
    String text = new String(value, StandardCharsets.UTF_8);
    return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), value)
        ? entry.put("value", text)
        : entry.put("value_base64", value);
  }

  /** A batch that puts this value. */
  static byte[] puts(List<String> keys, byte[] value) throws IOException {
    return batch(keys, withValue(value).put("op", "put"));
  }

  static byte[] gets(List<String> keys) throws IOException {
    return batch(keys, Json.MAPPER.createObjectNode().put("op", "get"));
  }

  /** A batch with a copy of this item for each key. */
  static byte[] batch(List<String> keys, ObjectNode item) throws IOException {
    ArrayNode items = Json.MAPPER.createArrayNode();
    keys.forEach(key -> items.add(item.deepCopy().put("key", key)));
    return Json.MAPPER.writeValueAsBytes(items);
  }

  /** The entry's value; empty if it has none. */
  static byte[] value(JsonNode entry) {
    return entry.has("value")
        ? entry.path("value").asText().getBytes(StandardCharsets.UTF_8)
        : Base64.getDecoder().decode(entry.path("value_base64").asText());
  }

  static List<byte[]> values(Iterable<JsonNode> entries) {
    List<byte[]> values = new ArrayList<>();
    entries.forEach(entry -> values.add(value(entry)));
    return values;
  }
}
