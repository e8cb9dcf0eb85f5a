package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** What a leader reports about a follower that loads its data. */
final class StartingFollowerTest {

  private static final String OF_A_PROXY = "<html>503</html>";

  private volatile String refusal = OF_A_PROXY;

  @Test
  void followerIsStartingOnlyWhileItSaysSo() throws Exception {
    HttpServer follower =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    follower.createContext("/", this::refuse);
    follower.start();
    try (LocalNodes nodes = new LocalNodes()) {
      String url = "http://127.0.0.1:" + follower.getAddress().getPort();
      String leader = nodes.start("ROLE", "leader", "FOLLOWER_URLS", url).url();
      awaitReport(nodes, leader, "is unreachable");

      refusal = "{\"code\":\"starting\"}";
      assertThat(awaitReport(nodes, leader, "is starting, and loads its data"))
          .contains("\"starting\":true", "\"down_ms\":null")
          .doesNotContain("unreachable", "remove it");

      refusal = OF_A_PROXY;
      assertThat(awaitReport(nodes, leader, "is unreachable"))
          .doesNotContain("\"starting\":true", "\"down_ms\":null");
    } finally {
      follower.stop(0);
    }
  }

  /** Waits until an ongoing incident says this, and returns the status, which must agree. */
  private static String awaitReport(LocalNodes nodes, String leader, String text) throws Exception {
    await()
        .untilAsserted(
            () ->
                assertThat(
                        JsonObject.parse(nodes.get(leader + "/v1/events").body().getBytes(UTF_8))
                            .getObjects("incidents"))
                    .filteredOn(incident -> incident.getBoolean("ongoing", false))
                    .anyMatch(incident -> incident.getString("text", "").contains(text)));
    String status = nodes.get(leader + "/v1/status").body();
    assertThat(status).contains(text);
    return status;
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
