package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a spare sends the cluster token. */
final class SpareTokenTest {

  @AutoClose private final LocalNodes nodes = new LocalNodes();
  private final List<HttpServer> servers = new ArrayList<>();
  @TempDir private Path disk;

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @CsvSource({"own, true", "other, false"})
  void advertisedUrlGetsTheTokenOnlyIfItNamesTheCluster(String cluster, boolean getsToken)
      throws Exception {
    List<Boolean> tokens = new CopyOnWriteArrayList<>();
    String advertised = serve(401, "{'cluster_id':'" + cluster + "'}", tokens);
    String member =
        serve(200, "{'cluster_id':'own','leader_url':'" + advertised + "'}", new ArrayList<>());

    nodes.start(
        "SPARE_FOR", member, "CLUSTER_TOKEN", "0123456789abcdef", "DATA_DIR", disk.toString());

    await().until(() -> tokens.size() >= 2);
    assertThat(tokens).startsWith(false, getsToken);
  }

  /** Starts a server that records whether each request has a token, and returns its URL. */
  private String serve(int status, String json, List<Boolean> tokens) throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          tokens.add(exchange.getRequestHeaders().containsKey("Authorization"));
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
