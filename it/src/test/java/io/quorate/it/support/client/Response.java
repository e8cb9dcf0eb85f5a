package io.quorate.it.support.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Collectors;

/** A node's HTTP response. */
public record Response(io.quorate.client.http.Response raw) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** A response that a contract test has received with its own HTTP client. */
  public Response(HttpResponse<byte[]> received) {
    this(
        new io.quorate.client.http.Response(
            received.statusCode(),
            received.headers().map().entrySet().stream()
                .collect(
                    Collectors.toMap(
                        header -> header.getKey().toLowerCase(Locale.ROOT),
                        header -> header.getValue().get(0))),
            received.body()));
  }

  public int status() {
    return raw.status();
  }

  /** A header's first value, or the empty string. */
  public String header(String name) {
    return raw.header(name);
  }

  public String text() {
    return new String(raw.body(), StandardCharsets.UTF_8);
  }

  /** The raw body, such as a reply in the replication format. */
  public byte[] bytes() {
    return raw.body();
  }

  public JsonNode json() {
    try {
      return JSON.readTree(raw.body());
    } catch (IOException notJson) {
      throw new AssertionError(this + " is not JSON", notJson);
    }
  }

  /** The {@code detail} of a problem document. */
  public String detail() {
    return json().path("detail").asText();
  }

  @Override
  public String toString() {
    return status() + " " + text();
  }
}
