package io.quorate.it.undo;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * What a key holds.
 *
 * @param content the text, or {@link #BINARY} and the bytes in Base64
 * @param expires whether the key has a time to live of its own
 * @param lease the key's lease; empty if it has none
 */
record Value(String content, boolean expires, String lease) {

  static final String BINARY = "base64:";

  static Value plain(String content) {
    return new Value(content, false, "");
  }

  static Value expiring(String content) {
    return new Value(content, true, "");
  }

  static Value attached(String content, String lease) {
    return new Value(content, false, lease);
  }

  /** Reads a row of a listing, an export or a history. */
  static Value of(JsonNode row) {
    String content =
        row.has("value_base64")
            ? BINARY + row.get("value_base64").asText()
            : row.required("value").asText();
    return new Value(content, row.has("expires_at_ms"), row.path("lease").asText(""));
  }

  boolean isPlain() {
    return !expires && lease.isEmpty();
  }
}
