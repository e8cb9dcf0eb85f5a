package io.quorate.loadgen.grader.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with unusual routes that need a header, and whose follower serves no reads. */
final class GradedStoreTest {
  private static final String ROUTES =
      "write = PUT /odd/{key} {value}\nread = GET /odd/{key}\nheader = X-Key: 1\n";

  private final HttpClient http = new HttpClient();
  private final StopSignal stop = new StopSignal();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Path path;

  /** Where a POST deletes a key. */
  private volatile String deletePath = "/unusual/";

  GradedStoreTest(@TempDir Path directory) throws IOException {
    path = directory.resolve("derived");
    Map<String, byte[]> data = new ConcurrentHashMap<>();
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String key = exchange.getRequestURI().getPath();
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (body.length > 0
                && key.startsWith("/leader/odd/")
                && exchange.getRequestHeaders().containsKey("X-Key")) {
              data.put(key, body);
            }
            if (exchange.getRequestMethod().equals("POST")) {
              data.remove(key.replace(deletePath, "/odd/"));
            }
            exchange.sendResponseHeaders(data.containsKey(key) ? 200 : 404, 0);
            exchange.getResponseBody().write(data.getOrDefault(key, new byte[0]));
          }
        });
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
    http.close();
  }

  private NodeUrl url(String node) {
    return new NodeUrl("127.0.0.1", server.getAddress().getPort(), false, "/" + node);
  }

  private Trial trial(String line) throws Exception {
    Files.writeString(
        path,
        "leader = "
            + url("leader")
            + "\nfollowers = "
            + url("follower")
            + "\ndelay = 0 ms\nsettle = 1ms\n"
            + ROUTES
            + line);
    var owner =
        new TargetFile.Owner(
            Duration.ZERO, Map.of(), List.of(url("follower")), List.of(), List.of());
    TargetFile file = TargetFile.ownedBy(owner, path);
    var client = new StoreClient(http, file, Duration.ofMinutes(1), stop);
    var commands =
        new StoreCommands(path.resolveSibling("log"), file.startup, owner, stop, printed -> {});
    return new Trial(file, client, new QuorumSwitch(file, client, commands), null);
  }

  @Test
  void followersWithoutAReadRouteOnlyReduceTheChecks() throws Exception {
    assertThat(trial("").nodes()).map(StoreNode::url).containsExactly(url("leader"));
  }

  @Test
  void studentCannotShortenTheOutage() throws Exception {
    trial("outage = 1s");
    var owner = new TargetFile.Owner(Duration.ZERO, Map.of(), List.of(), List.of(), List.of());
    assertThat(new TargetFile(path).outage).hasSeconds(1);
    assertThat(TargetFile.ownedBy(owner, path).outage).isGreaterThan(Duration.ofSeconds(30));
  }

  @Test
  void adviceNamesTheFileThatSurvives() {
    assertThatThrownBy(() -> trial("follower.read = GET /wrong"))
        .hasMessageContaining(Corrections.PLACE + ": follower.read = GET /wrong")
        .hasMessageNotContaining(path.toString());
  }

  @Test
  void routeForDeletesIsTheOneThatRemovesTheKey() throws Exception {
    var finder = new RouteFinder(http, stop, new Corrections(Files.writeString(path, ROUTES)));
    String write = "PUT /odd/{key} {value}";
    // The store responds to DELETE as to GET, with status 200.
    assertThat(finder.findDelete(url("leader"), write, "GET /odd/{key}")).isEmpty();
    deletePath = "/remove/";
    assertThat(finder.findDelete(url("leader"), write, "GET /odd/{key}"))
        .contains("POST /remove/{key}");
  }

  @Test
  void searchForRoutesUsesTheCorrections() throws Exception {
    var finder = new RouteFinder(http, stop, new Corrections(Files.writeString(path, ROUTES)));
    assertThat(finder.find(url("leader"), List.of(), Duration.ofSeconds(5)).read())
        .isEqualTo("GET /odd/{key}");
  }
}
