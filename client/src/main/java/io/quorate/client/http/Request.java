package io.quorate.client.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * An HTTP request that is not bound to a node. Immutable.
 *
 * @param target the path and the query, percent-encoded
 */
@SuppressWarnings("ArrayRecordComponent") // sent, never compared
public record Request(String method, String target, Map<String, String> headers, byte[] body) {
  private static final String HEX_DIGITS = "0123456789ABCDEF";

  /**
   * Copies the headers, but not the body.
   *
   * @throws IllegalArgumentException if the target is empty, or not percent-encoded
   */
  public Request {
    if (target.isEmpty() || !isVisibleAscii(target)) {
      throw new IllegalArgumentException("the request target is not percent-encoded: " + target);
    }
    headers = Map.copyOf(headers);
  }

  /** A request without headers or body. For a key, use {@link #ofKey}, which encodes it. */
  public static Request of(String method, String target) {
    return new Request(method, target, Map.of(), new byte[0]);
  }

  /** As {@link #of}, with the method GET. */
  public static Request get(String target) {
    return of("GET", target);
  }

  /** A request for a key, which may be any text. */
  public static Request ofKey(String method, String key) {
    String segment = encode(key);
    // A proxy would resolve the segments . and .., and may merge slashes. Other slashes are not
    // encoded, because Apache httpd refuses that by default.
    if (key.equals(".") || key.equals("..")) {
      segment = "%2E".repeat(key.length());
    } else if (key.indexOf('/') >= 0 && !hasSpecialSegment(key)) {
      segment = segment.replace("%2F", "/");
    }
    return of(method, "/v1/kv/" + segment);
  }

  private static boolean hasSpecialSegment(String key) {
    String closed = "/" + key + (key.endsWith("/") ? "" : "/");
    return closed.contains("//") || closed.contains("/./") || closed.contains("/../");
  }

  /** A PATCH with a JSON body, such as a change of the settings. */
  public static Request patchJson(String target, String json) {
    return of("PATCH", target)
        .withHeader("Content-Type", "application/json")
        .withBody(json.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds a query parameter. The value may be any text. */
  public Request withParameter(String name, String value) {
    String separator = target.contains("?") ? "&" : "?";
    return new Request(method, target + separator + name + "=" + encode(value), headers, body);
  }

  /** Adds a header, or replaces the one with exactly this name. */
  public Request withHeader(String name, String value) {
    if (headers.isEmpty()) {
      return new Request(method, target, Map.of(name, value), body);
    }
    Map<String, String> all = new HashMap<>(headers);
    all.put(name, value);
    return new Request(method, target, all, body);
  }

  /** The body is not copied. */
  public Request withBody(byte[] content) {
    return new Request(method, target, headers, content);
  }

  static boolean isVisibleAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '!' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  /** Throws {@link IllegalArgumentException} unless UTF-8 can represent the text. */
  public static void checkEncodable(String text) {
    if (!isVisibleAscii(text) && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException("the text has half of a surrogate pair: " + text);
    }
  }

  private static String encode(String text) {
    checkEncodable(text);
    StringBuilder encoded = new StringBuilder(text.length() + 8);
    for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
      if (b > 0 && (Character.isLetterOrDigit(b) || "-._*".indexOf(b) >= 0)) {
        encoded.append((char) b);
      } else {
        encoded
            .append('%')
            .append(HEX_DIGITS.charAt((b >> 4) & 15))
            .append(HEX_DIGITS.charAt(b & 15));
      }
    }
    return encoded.toString();
  }
}
