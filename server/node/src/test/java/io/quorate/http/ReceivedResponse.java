package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A response, as a client reads it. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ReceivedResponse(int status, Map<String, String> headers, byte[] body) {

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** The header's value; empty if the header is absent. */
  public String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  /**
   * Asserts that this is a problem document with this status and the outcome {@code not_applied}.
   */
  public void assertNotApplied(int expected) {
    assertThat(status).isEqualTo(expected);
    assertThat(header("Content-Type")).isEqualTo("application/problem+json");
    assertThat(text())
        .contains("\"status\":" + expected + ",")
        .contains("\"outcome\":\"not_applied\"");
  }

  /** Asserts that this is a 503 that tells the client to retry in a second. */
  public void assertUnavailable() {
    assertThat(status).isEqualTo(503);
    assertThat(header("Retry-After")).isEqualTo("1");
  }

  /**
   * Parses all responses in {@code bytes}, which must not end in a partial response.
   *
   * @param withoutBody whether these are responses to HEAD requests
   */
  public static List<ReceivedResponse> parse(byte[] bytes, boolean withoutBody) {
    List<ReceivedResponse> responses = new ArrayList<>();
    String all = new String(bytes, StandardCharsets.ISO_8859_1);
    int at = 0;
    while (at < all.length()) {
      int end = all.indexOf("\r\n\r\n", at);
      if (end < 0) {
        throw new AssertionError("a response is truncated: " + all.substring(at));
      }
      String[] lines = all.substring(at, end).split("\r\n", -1);
      int status = Integer.parseInt(lines[0].split(" ", 3)[1]);
      Map<String, String> headers = new TreeMap<>();
      for (int i = 1; i < lines.length; i++) {
        int colon = lines[i].indexOf(": ");
        headers.put(
            lines[i].substring(0, colon).toLowerCase(Locale.ROOT), lines[i].substring(colon + 2));
      }
      if (!withoutBody && headers.containsKey("transfer-encoding")) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        at = readChunks(all, end + 4, body);
        responses.add(new ReceivedResponse(status, headers, body.toByteArray()));
        continue;
      }
      int length =
          withoutBody || status == 100 || status == 204 || status == 304
              ? 0
              : Integer.parseInt(headers.get("content-length"));
      at = end + 4 + length;
      byte[] body =
          all.substring(end + 4, Math.min(at, all.length())).getBytes(StandardCharsets.ISO_8859_1);
      if (body.length != length) {
        throw new AssertionError("a body is truncated: " + all);
      }
      responses.add(new ReceivedResponse(status, headers, body));
    }
    return responses;
  }

  /** Reads the chunks that begin at {@code start}; returns where they end. */
  private static int readChunks(String all, int start, ByteArrayOutputStream body) {
    int at = start;
    while (true) {
      int lineEnd = all.indexOf("\r\n", at);
      int size = lineEnd < 0 ? -1 : Integer.parseInt(all.substring(at, lineEnd), 16);
      int next = lineEnd + 2 + size + 2;
      if (size < 0 || next > all.length() || !all.startsWith("\r\n", next - 2)) {
        throw new AssertionError("a chunked body is truncated after " + body.size() + " bytes");
      }
      body.writeBytes(all.substring(lineEnd + 2, next - 2).getBytes(StandardCharsets.ISO_8859_1));
      at = next;
      if (size == 0) {
        return at;
      }
    }
  }
}
