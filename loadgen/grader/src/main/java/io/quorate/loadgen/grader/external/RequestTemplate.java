package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request with placeholders: {@code METHOD /path?query [body]}. The body's form gives its type.
 */
final class RequestTemplate {
  private static final Pattern SYNTAX =
      Pattern.compile("(?i)(GET|PUT|POST|PATCH|DELETE) +(/[!-~]*)(?: +(.*))?");
  private static final Pattern STRING_OR_BARE_TEXT =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(\\{(?:key|value)})");

  private enum BodyType {
    JSON("application/json"),
    FORM("application/x-www-form-urlencoded"),
    TEXT("text/plain; charset=utf-8");

    private final String mediaType;

    BodyType(String mediaType) {
      this.mediaType = mediaType;
    }

    static BodyType of(String body) {
      // A bare quorum is a JSON number: frameworks that bind it to an integer may refuse text.
      if (body.matches("\\{w(\\+1)?}") || body.matches("(?!\\{[\\w+]+})[{\\[\"].*")) {
        return JSON;
      }
      return body.matches("[^\\s=]+=\\S*") ? FORM : TEXT;
    }

    String escape(String text) {
      return switch (this) {
        case JSON -> new String(JsonStringEncoder.getInstance().quoteAsString(text));
        case FORM -> percentEncode(text);
        case TEXT -> text;
      };
    }
  }

  private final Setting setting;
  private final String method;
  private final String path;
  private final String body;
  private final BodyType type;
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  RequestTemplate(Setting setting, Map<String, String> headers, String example)
      throws CommandException {
    Matcher parts = SYNTAX.matcher(setting.unquoted());
    if (!parts.matches()) {
      throw setting.invalid("a method, a path and an optional body, such as " + example);
    }
    this.setting = setting;
    method = parts.group(1).toUpperCase(Locale.ROOT);
    path = parts.group(2);
    // A body that was copied from a curl command has single quotes.
    String given = Objects.requireNonNullElse(parts.group(3), "").replaceFirst("^'(.*)'$", "$1");
    type = BodyType.of(given);
    body =
        type == BodyType.JSON
            ? STRING_OR_BARE_TEXT
                .matcher(given)
                .replaceAll(match -> match.group(1) == null ? "$0" : "\"$0\"")
            : given;
    if (type == BodyType.JSON
        && Json.parse(body(Placeholders.ofQuorum(1)).getBytes(StandardCharsets.UTF_8))
            .isMissingNode()) {
      throw setting.invalid(
          "a body of valid JSON on one line, with double quotes, such as " + example);
    }
    if (!body.isEmpty()) {
      this.headers.put("Content-Type", type.mediaType);
    }
    this.headers.putAll(headers);
    // A server with one thread serves nobody else while a connection is kept open.
    this.headers.put("Connection", "close");
  }

  private static String percentEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  Setting setting() {
    return setting;
  }

  boolean hasKey() {
    return setting.value().contains("{key}");
  }

  private String path(Map<String, String> values) {
    return Placeholders.fill(path, values, RequestTemplate::percentEncode);
  }

  private String body(Map<String, String> values) {
    return Placeholders.fill(body, values, type::escape);
  }

  byte[] encode(NodeUrl node, Map<String, String> values) {
    String content = body(values);
    StringBuilder request =
        new StringBuilder(method + " " + node.path() + path(values) + " HTTP/1.1\r\n");
    if (!headers.containsKey("Host")) {
      request.append("Host: ").append(node.authority()).append("\r\n");
    }
    headers.forEach(
        (name, value) -> request.append(name).append(": ").append(value).append("\r\n"));
    if (!content.isEmpty() || !method.equals("GET")) {
      request
          .append("Content-Length: ")
          .append(content.getBytes(StandardCharsets.UTF_8).length)
          .append("\r\n");
    }
    return request.append("\r\n").append(content).toString().getBytes(StandardCharsets.UTF_8);
  }

  /** The request for people. Leaves out the headers, which may hold credentials. */
  String describe(NodeUrl node, Map<String, String> values) {
    return (method + " " + node + path(values) + " " + body(values)).strip();
  }
}
