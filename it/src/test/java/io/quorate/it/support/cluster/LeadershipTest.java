package io.quorate.it.support.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LeadershipTest {

  /** Enough for several polls of all nodes. */
  private static final int REQUESTS_UNTIL_SETTLED = 20;

  private final AtomicInteger requests = new AtomicInteger();
  private final List<HttpServer> servers = new ArrayList<>();

  private record Stub(String name, String url) implements NodeAddress {
    @Override
    public NodeClient client() {
      return new NodeClient(url);
    }
  }

  @AfterEach
  void stopServers() {
    servers.forEach(server -> server.stop(0));
  }

  /** The other node has only voted for epoch 2, or has already entered it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void leaderThatIsUnawareOfItsSuccessorIsNotSettled(int enteredEpoch) throws IOException {
    Stub replaced = node("replaced", leader(1), follower(2, 2));
    Stub successor = node("successor", follower(enteredEpoch, 2), leader(2));

    assertThat(Leadership.awaitSettled(List.of(replaced, successor), Eventually.LIMIT))
        .isEqualTo(successor);
  }

  private static ObjectNode follower(int epoch, int votedEpoch) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("role", "follower")
        .put("epoch", epoch)
        .put("granted_epoch", votedEpoch);
  }

  private static ObjectNode leader(int epoch) {
    ObjectNode status = follower(epoch, epoch).put("role", "leader");
    status.putArray("followers").addObject().put("state", "streaming");
    return status;
  }

  private Stub node(String name, ObjectNode before, ObjectNode after) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean settled = requests.incrementAndGet() > REQUESTS_UNTIL_SETTLED;
            byte[] body = (settled ? after : before).toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return new Stub(name, "http://127.0.0.1:" + server.getAddress().getPort());
  }
}
