package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** What a leader reports about a follower that loads its data. */
final class StartingFollowerTest {

  private volatile String refusal = "{\"code\":\"starting\"}";

  @Test
  void followerIsStartingOnlyWhileItSaysSo() throws Exception {
    HttpServer follower =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    follower.createContext("/", this::refuse);
    follower.start();
    try (LocalNodes nodes = new LocalNodes()) {
      String url = "http://127.0.0.1:" + follower.getAddress().getPort();
      String status = nodes.start("ROLE", "leader", "FOLLOWER_URLS", url).url() + "/v1/status";
      await()
          .untilAsserted(
              () ->
                  assertThat(nodes.get(status).body())
                      .contains("\"starting\":true", "\"down_ms\":null", "is starting, and loads")
                      .doesNotContain("unreachable", "remove it"));

      refusal = "<html>the 503 of a proxy</html>";
      await()
          .untilAsserted(
              () ->
                  assertThat(nodes.get(status).body())
                      .contains("is unreachable")
                      .doesNotContain("\"starting\":true", "\"down_ms\":null"));
    } finally {
      follower.stop(0);
    }
  }

  private void refuse(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      byte[] body = refusal.getBytes(UTF_8);
      exchange.sendResponseHeaders(503, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
