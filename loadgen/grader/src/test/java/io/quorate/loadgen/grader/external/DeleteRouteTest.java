package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken handler for deletes is told from a missing one. */
final class DeleteRouteTest {
  private final HttpClient http = new HttpClient();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, byte[]> data = new ConcurrentHashMap<>();
  private final Path directory;
  private volatile boolean crashed;

  DeleteRouteTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  @AfterEach
  void close() {
    server.stop(0);
    http.close();
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE /kv/, 500, 404, DELETE /kv/{key}",
    "DELETE /kv/, 503, 405, DELETE /kv/{key}",
    "DELETE /kv/, drop, 404, DELETE /kv/{key}",
    "DELETE /kv/, crash, 404, DELETE /kv/{key}",
    "DELETE /kv/, error, 404, DELETE /kv/{key}",
    "DELETE /kv/, clear, 404, DELETE /kv/{key}",
    "DELETE /, 500, 501, DELETE /kv/{key}",
    "DELETE /kv/, 500, drop, DELETE /kv/{key}",
    "POST /remove/, 500, 404, POST /remove/{key}"
  })
  void brokenHandlerIsARoute(String handled, String reaction, String otherwise, String route)
      throws Exception {
    assertThat(find(handled, reaction, otherwise)).contains(route);
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE /, 404, 404",
    "DELETE /, 405, 404",
    "DELETE /, 501, 404",
    "DELETE /, 500, 500",
    "DELETE /, drop, drop",
    "DELETE /, error, error",
    "POST /, 500, 501"
  })
  void failureThatAnyUnknownRequestGetsIsNoRoute(String handled, String reaction, String otherwise)
      throws Exception {
    assertThat(find(handled, reaction, otherwise)).isEmpty();
  }

  /** Requests that begin as {@code handled} get the reaction. */
  private Optional<String> find(String handled, String reaction, String otherwise)
      throws Exception {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String request = exchange.getRequestMethod() + " " + path;
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (crashed) {
              return;
            }
            if (request.startsWith("PUT /kv/")) {
              data.put(path, body);
              respond(exchange, 200, body);
            } else if (request.startsWith("GET ")) {
              respond(exchange, data.containsKey(path) ? 200 : 404, data.getOrDefault(path, body));
            } else {
              react(exchange, request.startsWith(handled) ? reaction : otherwise);
            }
          }
        });
    server.start();
    var own = new Corrections(Files.writeString(directory.resolve("quorate.target"), ""));
    return new RouteFinder(http, new StopSignal(), own)
        .findDelete(
            new NodeUrl("127.0.0.1", server.getAddress().getPort(), false, ""),
            "PUT /kv/{key} {value}",
            "GET /kv/{key}");
  }

  private void react(HttpExchange exchange, String reaction) throws IOException {
    switch (reaction) {
      case "drop" -> exchange.close();
      case "crash" -> crashed = true;
      case "error" ->
          respond(exchange, 200, "{\"success\": false}".getBytes(StandardCharsets.UTF_8));
      case "clear" -> {
        data.clear();
        respond(exchange, 200, new byte[0]);
      }
      default -> respond(exchange, Integer.parseInt(reaction), new byte[0]);
    }
  }

  private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body);
  }
}
