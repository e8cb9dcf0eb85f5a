package io.quorate.it.memory;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The requests that retain the most heap, for their size or for their number. */
enum Shape {
  BATCH_OF_PUTS,
  BATCH_OF_CONDITIONS,
  BATCH_OF_GETS,
  BATCH_OF_ADDS,
  BATCH_WITH_LONG_TAG_LIST,
  /** A node that forwards retains the body. */
  PADDED_BATCH,
  LARGE_VALUE,
  LONG_TAG_LIST,
  MANY_FIELDS,
  MANY_PARAMETERS,
  PIPELINED_LONG_KEYS,
  PIPELINED_SHORT_KEYS;

  /** The shapes that a GET can have. */
  static final List<Shape> OF_GET =
      List.of(LONG_TAG_LIST, MANY_FIELDS, MANY_PARAMETERS, PIPELINED_LONG_KEYS);

  /** The most requests that a node reads ahead on one connection. */
  static final int MAX_PIPELINED = 128;

  /** Just over half of a G1 region, so that an array takes a whole one. */
  private static final int HUMONGOUS_BYTES = (512 << 10) + 1;

  /** A revision that no key has. */
  private static final String TAG = "\"9.9\"";

  /** The key whose condition decides about the request. */
  String key() {
    return this == PIPELINED_LONG_KEYS ? "k".repeat(512) : "k";
  }

  /** Just below the limit, so that the node keeps reading and notices a disconnect. */
  int requestsPerConnection() {
    return this == PIPELINED_LONG_KEYS || this == PIPELINED_SHORT_KEYS ? MAX_PIPELINED - 1 : 1;
  }

  /**
   * A write whose conditions hold.
   *
   * @param fields further header lines, each with its CRLF
   */
  byte[] write(String query, String fields) {
    return write(query, fields, "if_none_match");
  }

  /** A write whose condition on {@link #key} never holds. */
  byte[] unmetWrite(String query) {
    return write(query, "", "if_match");
  }

  private byte[] write(String query, String fields, String condition) {
    String put = "\"op\":\"put\",\"value\":\"\"";
    String first = item(key(), put + ",\"" + condition + "\":" + tags());
    String body =
        switch (this) {
          case BATCH_OF_PUTS -> batch(first, index -> item("p" + index, put));
          case BATCH_OF_CONDITIONS ->
              batch(first, index -> item("p" + index, put + ",\"if_none_match\":" + TAG));
          case BATCH_OF_GETS -> batch(first, index -> item("p" + index, "\"op\":\"get\""));
          case BATCH_OF_ADDS ->
              batch(first, index -> item("n" + index, "\"op\":\"add\",\"amount\":1"));
          case BATCH_WITH_LONG_TAG_LIST -> "[" + first + "]";
          case PADDED_BATCH -> "[" + first + " ".repeat(HUMONGOUS_BYTES) + "]";
          default -> null;
        };
    if (body != null) {
      return request("POST /v1/batch?" + query, fields, body);
    }
    String value = this == LARGE_VALUE ? "v".repeat(HUMONGOUS_BYTES) : "v";
    return ofKey("PUT", query, fields, condition, value);
  }

  /** A GET of {@link #key}, or a batch that only reads it and other keys. */
  byte[] read(String query) {
    if (OF_GET.contains(this)) {
      return ofKey("GET", query, "", "if_none_match", "");
    }
    String first = item(key(), "\"op\":\"check\",\"if_none_match\":" + tags());
    String body =
        this == BATCH_OF_GETS
            ? batch(first, index -> item("p" + index, "\"op\":\"get\""))
            : "[" + first + "]";
    return request("POST /v1/batch?" + query, "", body);
  }

  private byte[] ofKey(String method, String query, String fields, String condition, String body) {
    String line = method + " /v1/kv/" + key() + "?" + query;
    if (this == LONG_TAG_LIST) {
      return request(line, fields + condition.replace('_', '-') + ": " + tags(2600) + "\r\n", body);
    }
    String ignored = method.equals("GET") ? "&a" : "&"; // a write takes no unknown name
    return request(
        line + "&" + condition + "=9.9" + (this == MANY_PARAMETERS ? ignored.repeat(4000) : ""),
        fields + (this == MANY_FIELDS ? "a:b\r\n".repeat(5000) : ""),
        body);
  }

  private String tags() {
    return this == BATCH_WITH_LONG_TAG_LIST ? "[" + tags(20_000) + "]" : TAG;
  }

  private static String tags(int count) {
    return String.join(",", Collections.nCopies(count, TAG));
  }

  private static String item(String key, String fields) {
    return "{\"key\":\"" + key + "\"," + fields + "}";
  }

  private static String batch(String first, IntFunction<String> others) {
    return IntStream.range(0, 1000)
        .mapToObj(index -> index == 0 ? first : others.apply(index))
        .collect(Collectors.joining(",", "[", "]"));
  }

  /**
   * @param line the method and the target
   */
  static byte[] request(String line, String fields, String body) {
    String length = line.startsWith("GET") ? "" : "Content-Length: " + body.length() + "\r\n";
    return (line + " HTTP/1.1\r\nHost: localhost\r\n" + fields + length + "\r\n" + body)
        .getBytes(StandardCharsets.US_ASCII);
  }
}
