package io.quorate.it.api;

import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.NodeHandle;
import io.vertx.core.buffer.Buffer;
import io.vertx.openapi.validation.RequestParameter;
import io.vertx.openapi.validation.ValidatableRequest;
import io.vertx.openapi.validation.ValidatableResponse;
import io.vertx.openapi.validation.impl.RequestParameterImpl;
import io.vertx.openapi.validation.impl.ValidatableRequestImpl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to a node and the response, in the form that the OpenAPI validator expects.
 *
 * @param target path and query as they were sent
 * @param headers of the request
 */
record DescribedExchange(
    String method, String target, Map<String, String> headers, Buffer body, Response response) {

  /** The media type that the description gives for values. */
  private static final String VALUE_TYPE = "application/octet-stream";

  private static final String KEYS = "/v1/kv/";
  private static final String WRITES = "/v1/writes/";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final HttpClient HTTP = Access.client().build();

  static DescribedExchange send(
      NodeHandle node, String method, String target, Map<String, String> headers, byte[] body) {
    return send(node, Access.adminCredentials(), method, target, headers, body);
  }

  static DescribedExchange send(
      NodeHandle node,
      ClientCredentials credentials,
      String method,
      String target,
      Map<String, String> headers,
      byte[] body) {
    HttpRequest.Builder request =
        credentials
            .request(node.url() + target)
            .timeout(LIMIT)
            .method(
                method,
                body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    headers.forEach(request::header);
    try {
      HttpResponse<byte[]> response = HTTP.send(request.build(), BodyHandlers.ofByteArray());
      return new DescribedExchange(
          method, target, headers, Buffer.buffer(body), new Response(response));
    } catch (IOException noResponse) {
      throw new UncheckedIOException(method + " " + target, noResponse);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for " + node.name(), interrupted);
    }
  }

  /** The path without its query. Slashes of a key are percent-encoded, as in the description. */
  String path() {
    String path = target.split("\\?", 2)[0];
    return path.startsWith(KEYS) ? KEYS + path.substring(KEYS.length()).replace("/", "%2F") : path;
  }

  /** The path as the description writes it. */
  String pathTemplate() {
    String path = path();
    return path.startsWith(KEYS)
        ? KEYS + "{key}"
        : path.startsWith(WRITES) ? WRITES + "{token}" : path;
  }

  /** Method, path as described, and status. */
  String summary() {
    return method + " " + pathTemplate() + " " + response.status();
  }

  ValidatableRequest validatableRequest() {
    String[] parts = target.split("\\?", 2);
    Map<String, RequestParameter> query = new HashMap<>();
    if (parts.length == 2) {
      for (String parameter : parts[1].split("&", -1)) {
        String[] pair = parameter.split("=", 2);
        query.put(pair[0], parameter(URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
      }
    }
    Map<String, RequestParameter> fields = new HashMap<>();
    headers.forEach((name, value) -> fields.put(name, parameter(value)));
    return new ValidatableRequestImpl(
        Map.of(), fields, pathParameters(), query, parameter(body), bodyType());
  }

  private Map<String, RequestParameter> pathParameters() {
    String template = pathTemplate();
    int at = template.indexOf('{');
    return at < 0
        ? Map.of()
        : Map.of(
            template.substring(at + 1, template.length() - 1),
            parameter(URLDecoder.decode(path().substring(at), StandardCharsets.UTF_8)));
  }

  /** A node accepts a value of any type, but the validator only the described one. */
  private @Nullable String bodyType() {
    return method.equals("PUT") ? VALUE_TYPE : headers.get("Content-Type");
  }

  private static RequestParameter parameter(Object value) {
    return new RequestParameterImpl(value);
  }

  /**
   * @param described the response headers that the description lists, spelled as they are there
   */
  ValidatableResponse validatableResponse(Map<String, String> described) {
    String type = response.header("Content-Type").split(";", 2)[0];
    return ValidatableResponse.create(
        response.status(), described, Buffer.buffer(response.bytes()), type);
  }

  @Override
  public String toString() {
    return method + " " + target + " " + headers + ": " + response;
  }
}
