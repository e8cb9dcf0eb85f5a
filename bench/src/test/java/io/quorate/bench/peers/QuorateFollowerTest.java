package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.peers.Follower.Contents;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class QuorateFollowerTest {

  @Test
  void contentsAreTheFollowersOwnAndNotTheLeaders() {
    assertThat(QuorateFollower.read(List.of("key"), QuorateFollowerTest::laggingFollower))
        .isEqualTo(new Contents(1, Map.of("key", "old")));
  }

  private static Response laggingFollower(String path) {
    String body =
        switch (path) {
          case "/v1/kv/key" -> "the leader's";
          case "/v1/kv/key?consistency=local" -> "old";
          default -> "{\"keys\":1}";
        };
    return new Response(Response.OK, null, body.getBytes(StandardCharsets.UTF_8), 0, 0, null);
  }
}
