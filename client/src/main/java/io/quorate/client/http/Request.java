package io.quorate.client.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An HTTP request that is not bound to a node. Immutable.
 *
 * @param target the path and the query, percent-encoded
 */
@SuppressWarnings("ArrayRecordComponent") // sent, never compared
public record Request(String method, String target, Map<String, String> headers, byte[] body) {
  private static final Pattern VISIBLE_ASCII = Pattern.compile("[!-~]+");

  public Request {
    if (!VISIBLE_ASCII.matcher(target).matches()) {
      throw new IllegalArgumentException("the request target is not percent-encoded: " + target);
    }
    headers = Map.copyOf(headers);
  }

  public static Request of(String method, String target) {
    return new Request(method, target, Map.of(), new byte[0]);
  }

  public static Request get(String target) {
    return of("GET", target);
  }

  /** A request for a key, which may be any text. */
  public static Request ofKey(String method, String key) {
    String segment = encode(key);
    // A proxy would resolve the segments . and ..
    return of(
        method,
        "/v1/kv/" + (key.equals(".") || key.equals("..") ? "%2E".repeat(key.length()) : segment));
  }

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

  public Request withHeader(String name, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(name, value);
    return new Request(method, target, all, body);
  }

  /** The body is not copied. */
  public Request withBody(byte[] content) {
    return new Request(method, target, headers, content);
  }

  private static String encode(String text) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException("the text has half of a surrogate pair: " + text);
    }
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
