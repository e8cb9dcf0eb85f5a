package io.quorate.it;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** A node's HTTP response. */
record Response(HttpResponse<byte[]> response) {

  private static final ObjectMapper JSON = new ObjectMapper();

  int status() {
    return response.statusCode();
  }

  /** A header's first value, or the empty string. */
  String header(String name) {
    return response.headers().firstValue(name).orElse("");
  }

  String text() {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  /** The raw body, such as a reply in the replication format. */
  byte[] bytes() {
    return response.body();
  }

  JsonNode json() {
    try {
      return JSON.readTree(response.body());
    } catch (IOException notJson) {
      throw new AssertionError(this + " is not JSON", notJson);
    }
  }

  /** The {@code detail} of a problem document. */
  String detail() {
    return json().path("detail").asText();
  }

  @Override
  public String toString() {
    return status() + " " + text();
  }
}
