package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The TypeScript client in Chromium, on a page of another origin than the nodes. */
@Tag("soak")
@Tag("tls")
@Isolated(Browser.NEEDS_STABLE_NETWORK)
final class TypeScriptPageIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final Browser browser = new Browser();
  private HttpServer site;

  @BeforeEach
  void startSite() throws IOException {
    site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    site.createContext("/", TypeScriptPageIT::serveFile);
    site.start();
  }

  @AfterEach
  void stopSite() {
    site.stop(0);
  }

  @Test
  void portableTestPassesWithAnAllowedOriginAndOtherwiseNamesTheSetting() {
    TypeScript.assumeBuilt();
    Cluster cluster =
        nodes.processes(ClusterPlan.of(1).everywhere("ALLOWED_ORIGINS", origin("localhost")));
    cluster.awaitStreaming();
    String node = cluster.follower(1).url();

    assertThat(outcome("localhost", node, 60_000)).isEqualTo("finished: passed");
    assertThat(outcome("127.0.0.1", node, 3_000)).contains("UnavailableError", "ALLOWED_ORIGINS");
  }

  private String outcome(String host, String node, int timeoutMillis) {
    String token = Access.adminCredentials().token();
    String query = "?url=" + node + "&timeout=" + timeoutMillis + "&token=" + token;
    browser.open(origin(host) + "/test/page.html" + query);
    browser.awaitText("output", "finished");
    return browser.text("output");
  }

  private String origin(String host) {
    return "http://" + host + ":" + site.getAddress().getPort();
  }

  private static void serveFile(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Path file = TypeScript.PROJECT.resolve(path.substring(1)).normalize();
      if (!file.startsWith(TypeScript.PROJECT) || !Files.isRegularFile(file)) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      String type = path.endsWith(".js") ? "text/javascript" : "text/html";
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(200, Files.size(file));
      Files.copy(file, exchange.getResponseBody());
    }
  }
}
