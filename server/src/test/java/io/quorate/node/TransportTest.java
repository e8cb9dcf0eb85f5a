package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.EventLoopGroup;
import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each transport that this machine has serves small and large values. */
final class TransportTest {

  private final HttpClient client = HttpClient.newHttpClient();

  @ParameterizedTest
  @ValueSource(strings = {"epoll", "io_uring", "nio"})
  void servesValuesOfAllSizes(String transport) throws Exception {
    assumeTrue(Transport.choose(transport).isPresent(), transport + " is not available here");
    NodeRuntime node =
        NodeRuntime.start(
            NodeConfig.read(
                new Environment(
                    Map.of(
                        "ROLE", "leader",
                        "BIND_ADDRESS", "127.0.0.1",
                        "PORT", "0",
                        "TRANSPORT", transport))));
    try {
      for (int length : new int[] {0, 100, 1 << 20}) {
        String value = "x".repeat(length);
        URI key = URI.create(node.url() + "/v1/kv/key?w=0");
        HttpRequest put = HttpRequest.newBuilder(key).PUT(BodyPublishers.ofString(value)).build();
        assertThat(client.send(put, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        assertThat(get(node, "/v1/kv/key")).isEqualTo(value);
      }
      assertThat(get(node, "/v1/status")).contains("\"transport\":\"" + transport + "\"");
    } finally {
      node.stop();
    }
  }

  /** Without {@link DrainingIoHandler} this corrupts the native heap, and the JVM aborts. */
  @Test
  void ioUringLoopsShutDownCleanly() throws InterruptedException {
    Optional<Transport> transport = Transport.choose("io_uring");
    assumeTrue(transport.isPresent(), "io_uring is not available here");
    for (int round = 0; round < 30; round++) {
      EventLoopGroup loops = transport.orElseThrow().newGroup(8);
      assertThat(loops.shutdownGracefully(1, 1000, TimeUnit.MILLISECONDS).await().cause()).isNull();
    }
  }

  private String get(NodeRuntime node, String path) throws Exception {
    HttpRequest get = HttpRequest.newBuilder(URI.create(node.url() + path)).build();
    return client.send(get, BodyHandlers.ofString()).body();
  }
}
