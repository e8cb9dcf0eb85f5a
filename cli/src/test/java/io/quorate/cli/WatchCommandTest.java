package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class WatchCommandTest {
  private static final String EVENTS =
      """
      : start
      id: 1.1

      id: 1.2
      event: put
      data: {'key':'k','value':'v','epoch':1,'version':2}

      """;
  private static final String PRINTED_EVENT = "1.2\tput\tk\tv";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  @Timeout(120)
  void endsWhenTheTokenInItsFileIsRevoked(@TempDir Path folder) throws IOException {
    String token = Files.writeString(folder.resolve("token"), "secret").toString();

    assertThat(watch(WatchCommandTest::refuse, "--token-file", token)).isNotZero();
    assertThat(out.toString(UTF_8)).contains(PRINTED_EVENT, "revoked");
  }

  /** The report takes one timeout, which must also suffice to open the watch on a busy machine. */
  @Test
  @Tag("slow")
  @Timeout(120)
  void saysThatItHasLostItsClusterAndKeepsTrying() throws IOException {
    HttpHandler downUntilReported =
        exchange -> {
          if (out.toString(UTF_8).contains("lost its cluster")) {
            refuse(exchange);
          } else {
            send(exchange, 503, "application/problem+json", "{'status':503,'detail':'removed'}");
          }
        };

    assertThat(watch(downUntilReported, "--timeout", "10s")).isNotZero();
    assertThat(out.toString(UTF_8))
        .containsOnlyOnce("lost its cluster")
        .containsSubsequence(PRINTED_EVENT, "lost its cluster", "revoked");
  }

  /** Runs the command against a node that passes watches on once its event is printed. */
  private int watch(HttpHandler later, String option, String value) throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> serve(exchange, later));
    node.start();
    var variables = Map.of("QUORATE_URL", "http://127.0.0.1:" + node.getAddress().getPort());
    var terminal = new Terminal(System.in, out, new PrintStream(out, true, UTF_8), variables);
    try {
      return CommandRunner.run("help", terminal, "watch", option, value);
    } finally {
      node.stop(0);
    }
  }

  private void serve(HttpExchange exchange, HttpHandler later) throws IOException {
    if (exchange.getRequestURI().getPath().equals("/v1/status")) {
      send(exchange, 200, "application/json", "{'role':'leader','incarnation':'1'}");
    } else if (out.toString(UTF_8).contains(PRINTED_EVENT)) {
      later.handle(exchange);
    } else {
      send(exchange, 200, "text/event-stream", EVENTS);
    }
  }

  private static void refuse(HttpExchange exchange) throws IOException {
    send(exchange, 401, "application/problem+json", "{'status':401,'detail':'revoked'}");
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }
}
