package io.quorate.loadgen.engine.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.credentials.CommandCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The URL of a follower gets the token only if a node of the leader's cluster responds there. */
final class ReportedFollowersTest {
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<NodeUrl> gotToken = new CopyOnWriteArrayList<>();
  private final HttpClient client =
      new HttpClient(new CommandCredentials(List.of(), null, null, "secret", null));

  @AfterEach
  void close() {
    client.close();
    servers.forEach(server -> server.stop(0));
  }

  /** Starts a server that refuses every request like a secured node of this cluster. */
  private NodeUrl securedNode(String clusterId) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    NodeUrl url = new NodeUrl("127.0.0.1", server.getAddress().getPort());
    byte[] body = ("{\"cluster_id\":\"" + clusterId + "\"}").getBytes(UTF_8);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (exchange.getRequestHeaders().containsKey("Authorization")) {
              gotToken.add(url);
            }
            exchange.sendResponseHeaders(401, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    servers.add(server);
    return url;
  }

  private static NodeStatus leaderOf(NodeUrl first, NodeUrl second) {
    String json =
        """
        {"id":"a","incarnation":"1","role":"leader","cluster_id":"own","transport":"nio",
         "min_delay_ms":0,"max_delay_ms":0,"last_version":0,"min_write_quorum":1,
         "min_write_quorum_mode":"fixed","followers":[
          {"id":"b","url":"FIRST","state":"streaming","acknowledged_version":0},
          {"id":"c","url":"SECOND","state":"streaming","acknowledged_version":0}]}
        """
            .replace("FIRST", first.toString())
            .replace("SECOND", second.toString());
    return Objects.requireNonNull(NodeStatusTest.read(json));
  }

  @Test
  void followerOfAnotherClusterCountsAsUnreachable() throws IOException {
    NodeUrl stranger = securedNode("foreign");
    NodeStatus leader = leaderOf(securedNode("own"), stranger);
    assertThat(new StatusReader(client).unreachableFollowers(leader)).containsExactly(stranger);
    assertThat(gotToken).isEmpty();
  }

  @Test
  void searchForANewLeaderLeavesOutAFollowerOfAnotherCluster() throws IOException {
    NodeUrl leader = securedNode("own");
    NodeUrl follower = securedNode("own");
    var measured = new LeaderSearch.Found(leader, leaderOf(follower, securedNode("foreign")));
    assertThat(
            new LeaderChangeDetector(new LeaderSearch(client, new StopSignal()), measured).change())
        .isNull();
    assertThat(gotToken).containsOnly(leader, follower);
  }
}
