package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Firefox's {@code EventSource}, which ignores an id without data. The page reports by requests.
 */
@Tag("soak")
final class FirefoxIT {
  private static final String PAGE =
      """
      <!doctype html>
      <script>
      const source = new EventSource('NODE/v1/watch?prefix=config/');
      source.onopen = () => setTimeout(() => fetch('/report?open'), 500);
      source.onmessage = () => fetch('/report?message');
      source.addEventListener('put', event => fetch('/report?' + JSON.parse(event.data).key));
      </script>
      """;

  /** Keeps the browser from contacting its vendor's servers: the test's server is its proxy. */
  private static final String PREFERENCES =
      """
      user_pref("network.proxy.type", 1);
      user_pref("network.proxy.http", "127.0.0.1");
      user_pref("network.proxy.http_port", PORT);
      user_pref("network.proxy.ssl", "127.0.0.1");
      user_pref("network.proxy.ssl_port", PORT);
      user_pref("network.proxy.failover_direct", false);
      user_pref("network.proxy.allow_bypass", false);
      user_pref("network.dns.disabled", true);
      user_pref("network.trr.mode", 5);
      user_pref("network.captive-portal-service.enabled", false);
      user_pref("network.connectivity-service.enabled", false);
      """;

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final List<String> reports = new CopyOnWriteArrayList<>();

  @Test
  @Timeout(300)
  void watchWithoutEventsMissesNoWriteAcrossARestart(@TempDir Path profile) throws Exception {
    Optional<File> firefox = Browser.onPath("firefox-esr").or(() -> Browser.onPath("firefox"));
    assumeTrue(firefox.isPresent(), "no firefox on PATH");
    assumeTrue(!Access.isSecured(), "the page presents no credentials");
    var cluster = nodes.processes(ClusterPlan.withDisks(2).everywhere("ALLOWED_ORIGINS", "*"));
    cluster.awaitStreaming();
    NodeHandle watched = cluster.follower(1);
    HttpServer site = serve(PAGE.replace("NODE", watched.url()));
    String port = Integer.toString(site.getAddress().getPort());
    Files.writeString(profile.resolve("user.js"), PREFERENCES.replace("PORT", port));
    var command =
        new ProcessBuilder(
                firefox.orElseThrow().getPath(),
                "--headless",
                "--no-remote",
                "--profile",
                profile.toString(),
                "http://127.0.0.1:" + port + "/")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    command.environment().put("HOME", profile.toString());
    Process browser = Command.start(command);
    try {
      Eventually.asserted(Duration.ofMinutes(2), () -> assertThat(reports).contains("open"));
      watched.kill();
      cluster.leader().client().put("config/limit", "5", "w=1");
      watched.start();
      Eventually.asserted(
          Duration.ofMinutes(2), () -> assertThat(reports).contains("config/limit"));
      assertThat(reports).doesNotContain("message");
    } finally {
      browser.descendants().forEach(ProcessHandle::destroyForcibly);
      browser.destroyForcibly().waitFor();
      site.stop(0);
    }
  }

  private HttpServer serve(String page) throws IOException {
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] body = page.getBytes(StandardCharsets.UTF_8);
    site.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestURI().getPath().equals("/report")) {
            reports.add(exchange.getRequestURI().getQuery());
          }
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    site.start();
    return site;
  }
}
