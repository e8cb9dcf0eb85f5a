package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErrorCodeOutputTest {
  private static final String LEADER = "{'role':'leader','serving':true,'incarnation':'1'}";

  @ParameterizedTest
  @CsvSource({
    "put k v, 507, disk_full, 1",
    "put k v, 412, condition_unmet, 4",
    "get k, 404, no_such_key, 3",
    "list, 400, of_a_later_release, 2",
    "incr text, 409, not_a_number, 1",
    "incr max, 409, overflow, 1",
    "du, 403, forbidden, 1",
    "members, 503, not_leading, 1"
  })
  void jsonAddsALineWithTheCodeToStandardError(
      String command, int status, String code, int exitStatus) throws IOException {
    String problem =
        "{'status':" + status + ",'detail':'no','outcome':'not_applied','code':'" + code + "'}";
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/", exchange -> send(exchange, status, "application/problem+json", problem));
    node.createContext("/v1/status", exchange -> send(exchange, 200, "application/json", LEADER));
    serveValue(node, "text", "v");
    serveValue(node, "max", Long.toString(Long.MAX_VALUE));
    node.start();
    try {
      List<String> text = errorLines(node, command, exitStatus);
      assertThat(text).hasSize(1);
      assertThat(errorLines(node, command + " --json", exitStatus))
          .containsExactly(
              text.get(0), "{\"code\":\"" + code + "\",\"detail\":\"" + text.get(0) + "\"}");
    } finally {
      node.stop(0);
    }
  }

  private static void serveValue(HttpServer node, String key, String value) {
    String entry = "{'key':'" + key + "','value':'" + value + "','epoch':1,'version':1}";
    node.createContext("/v1/kv/" + key, exchange -> send(exchange, 200, "application/json", entry));
  }

  private static List<String> errorLines(HttpServer node, String command, int exitStatus) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var variables = Map.of("QUORATE_URL", "http://127.0.0.1:" + node.getAddress().getPort());
    var terminal = new Terminal(System.in, out, new PrintStream(err, true, UTF_8), variables);

    assertThat(CommandRunner.run("help", terminal, command.split(" ", -1))).isEqualTo(exitStatus);
    assertThat(out.toString(UTF_8)).isEmpty();
    return err.toString(UTF_8).lines().toList();
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }
}
