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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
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

  private final AtomicBoolean revoked = new AtomicBoolean();

  @Test
  @Timeout(120)
  void endsWhenTheTokenInItsFileIsRevoked(@TempDir Path folder) throws IOException {
    String token = Files.writeString(folder.resolve("token"), "secret").toString();
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", this::serve);
    node.start();
    var out = new ByteArrayOutputStream();
    var variables = Map.of("QUORATE_URL", "http://127.0.0.1:" + node.getAddress().getPort());
    var terminal = new Terminal(System.in, out, new PrintStream(out, true, UTF_8), variables);
    try {
      assertThat(CommandRunner.run("help", terminal, "watch", "--token-file", token)).isNotZero();
      assertThat(out.toString(UTF_8)).contains("1.2\tput\tk\tv", "revoked");
    } finally {
      node.stop(0);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    if (exchange.getRequestURI().getPath().equals("/v1/status")) {
      send(exchange, 200, "application/json", "{'role':'leader','incarnation':'1'}");
    } else if (revoked.getAndSet(true)) {
      send(exchange, 401, "application/problem+json", "{'status':401,'detail':'revoked'}");
    } else {
      send(exchange, 200, "text/event-stream", EVENTS);
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }
}
