package io.quorate.client.http;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A complete HTTP response.
 *
 * @param headers the first value of each header, by its name in lower case
 */
@SuppressWarnings("ArrayRecordComponent") // received, never compared
public record Response(int status, Map<String, String> headers, byte[] body) {
  private static final int MAX_EXCERPT = 200;

  /** The header's value; empty if it is missing. */
  public String header(String name) {
    return Objects.requireNonNullElse(headers.get(name.toLowerCase(Locale.ROOT)), "");
  }

  /** The body, decoded as UTF-8. */
  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** The body as JSON; without fields if it is not a JSON object. */
  public JsonObject json() {
    return JsonObject.parse(body);
  }

  /** Whether this is an error from a node, as opposed to one from a proxy or another server. */
  public boolean isProblem() {
    return header("Content-Type").startsWith("application/problem+json");
  }

  /**
   * What is wrong, in one line: the node's {@code detail}, or else the status and the start of the
   * body.
   */
  public String describe() {
    String detail = isProblem() ? json().getString("detail") : null;
    if (detail != null) {
      return detail;
    }
    String line = text().replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    return "status "
        + status
        + (line.isEmpty() ? "" : ": ")
        + line.substring(0, Math.min(line.length(), MAX_EXCERPT));
  }
}
