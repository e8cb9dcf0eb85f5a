package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.client.Event;
import io.quorate.client.QuorateClient;
import io.quorate.command.LoopbackPort;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real proxies, with the settings of docs/operate/proxies.md. */
@Tag("soak")
@Timeout(180)
final class ProxiesIT {
  private static final String NGINX =
      """
      daemon off; master_process off; pid DIR/pid; events {}
      http {
      access_log off; client_body_temp_path DIR/body; proxy_temp_path DIR/proxy;
      fastcgi_temp_path DIR/fastcgi; uwsgi_temp_path DIR/uwsgi; scgi_temp_path DIR/scgi;
      SETTINGS
      }
      """;

  private static final String HAPROXY = "global\n    maxconn 100\nSETTINGS";

  private static final String APACHE =
      """
      LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
      LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
      LoadModule proxy_module /usr/lib/apache2/modules/mod_proxy.so
      LoadModule proxy_http_module /usr/lib/apache2/modules/mod_proxy_http.so
      ServerName localhost
      User nobody
      Group nogroup
      PidFile DIR/pid
      ErrorLog DIR/log
      SETTINGS
      """;

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final List<Process> proxies = new ArrayList<>();
  private final int port = LoopbackPort.next();
  private final String url = "http://127.0.0.1:" + port;

  @AfterEach
  void stopProxies() throws InterruptedException {
    for (Process proxy : proxies) {
      proxy.descendants().forEach(ProcessHandle::destroyForcibly);
      proxy.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy", "apache"})
  void keysWatchesAndWaitsPass(String name, @TempDir Path directory) throws Exception {
    NodeClient node = start(name, directory, UnaryOperator.identity());
    List<String> keys = List.of("config/limit", "/a//b/../c", "..", "50% ?#;+\u00e9/");
    List<Event> events = new CopyOnWriteArrayList<>();
    try (QuorateClient client = QuorateClient.connect(url)) {
      client.watch("", events::addAll);
      for (String key : keys) {
        client.put(key, key);
        assertThat(client.get(key).orElseThrow().text()).isEqualTo(key);
      }
      Eventually.asserted(
          () -> assertThat(events).map(event -> event.entry().key()).isEqualTo(keys));
      client.put("large", new byte[1 << 20]);
    }

    node.put("job", "holder", "");
    String poll = name.equals("apache") ? "&poll=2s" : "";
    try (Socket waiter = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request =
          "PUT /v1/kv/job?wait=10m&if_none_match=*"
              + poll
              + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
      waiter.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      awaitWaiters(node, 1);
    }
    awaitWaiters(node, 0);
    node.delete("job", "");
    assertThat(node.value("job", "")).isEmpty();
  }

  @Test
  void keyWithASlashPassesApachesDefaults(@TempDir Path directory) throws IOException {
    NodeClient node =
        start(
            "apache",
            directory,
            settings -> settings.replace("NoDecode", "Off").replace("nocanon", ""));
    try (QuorateClient client = QuorateClient.connect(url)) {
      client.put("config/limit", "5");
    }
    assertThat(node.value("config/limit", "")).contains("5");
  }

  private static void awaitWaiters(NodeClient node, int count) {
    Eventually.asserted(
        () ->
            assertThat(node.request("/metrics").text())
                .contains("\nquorate_queued_writes " + count));
  }

  /** Starts a node behind a proxy, and returns a client that bypasses the proxy. */
  private NodeClient start(String name, Path directory, UnaryOperator<String> edit)
      throws IOException {
    Optional<File> program = Browser.onPath(name.equals("apache") ? "apache2" : name);
    assumeTrue(program.isPresent(), "no " + name + " on PATH");
    assumeTrue(!Access.isSecured(), "the settings have no TLS");
    NodeHandle node = nodes.processes(ClusterPlan.of(0).with("ADVERTISE_URL", url)).leader();
    String page = Files.readString(Path.of("../docs/operate/proxies.md"));
    int from = page.indexOf("```" + name) + name.length() + 3;
    String settings =
        edit.apply(page.substring(from, page.indexOf("```", from)))
            .replace("127.0.0.1:8000", "127.0.0.1:" + port)
            .replace("127.0.0.1:8080", node.url().substring("http://".length()));
    String path = program.orElseThrow().getPath();
    String file = directory.resolve("proxy.conf").toString();
    String frame = name.equals("nginx") ? NGINX : name.equals("haproxy") ? HAPROXY : APACHE;
    Files.writeString(
        Path.of(file), frame.replace("DIR", directory.toString()).replace("SETTINGS", settings));
    List<String> command =
        switch (name) {
          case "nginx" -> List.of(path, "-e", "stderr", "-c", file);
          case "haproxy" -> List.of(path, "-db", "-f", file);
          default -> List.of(path, "-X", "-d", directory.toString(), "-f", file);
        };
    proxies.add(
        Command.start(
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())));
    return node.client();
  }
}
