package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.EventLoopGroup;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each transport that this machine has serves small and large values. */
@Tag("slow")
final class TransportTest {

  @AutoClose private final LocalNodes nodes = new LocalNodes();

  @ParameterizedTest
  @ValueSource(strings = {"epoll", "io_uring", "nio"})
  void servesValuesOfAllSizes(String transport) throws Exception {
    assumeTrue(Transport.choose(transport).isPresent(), transport + " is not available here");
    String node = nodes.start("ROLE", "leader", "TRANSPORT", transport).url();
    for (int length : new int[] {0, 100, 1 << 20}) {
      String value = "x".repeat(length);
      assertThat(nodes.send("PUT", node + "/v1/kv/key?w=0", value).statusCode()).isEqualTo(200);
      assertThat(nodes.get(node + "/v1/kv/key").body()).isEqualTo(value);
    }
    assertThat(nodes.get(node + "/v1/status").body())
        .contains("\"transport\":\"" + transport + "\"");
  }

  /** Before Netty 4.2.22, this corrupts the native heap, and the JVM aborts. */
  @Test
  void ioUringLoopsShutDownCleanly() throws InterruptedException {
    Optional<Transport> transport = Transport.choose("io_uring");
    assumeTrue(transport.isPresent(), "io_uring is not available here");
    for (int round = 0; round < 30; round++) {
      EventLoopGroup loops = transport.orElseThrow().newGroup(8);
      assertThat(loops.shutdownGracefully(1, 1000, TimeUnit.MILLISECONDS).await().cause()).isNull();
    }
  }
}
