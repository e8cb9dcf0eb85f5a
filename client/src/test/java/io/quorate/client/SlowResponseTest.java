package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A slow link is not taken for a frozen node. */
@Timeout(60)
final class SlowResponseTest {
  private static final int PIECES = 40;
  private static final int PIECE_BYTES = 4 << 10;
  private static final long PAUSE_MILLIS = 100;

  /** The response takes 4 s, and a first attempt has 3 s. The node serves no second one. */
  @Test
  @Tag("slow")
  void responseThatKeepsArrivingOutlastsItsAttemptOnBothKindsOfConnection() throws Exception {
    try (ManualNode node = new ManualNode();
        QuorateClient client =
            QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(30)).build()) {
      var blocking = CompletableFuture.supplyAsync(() -> client.get("k"));
      OutputStream first = node.next().connection().getOutputStream();
      var async = client.async().get("k");
      List<OutputStream> connections = List.of(first, node.next().connection().getOutputStream());
      String head =
          "HTTP/1.1 200 \r\ncontent-type: application/octet-stream\r\netag: \"1.1\"\r\n"
              + ManualNode.KEEP_ALIVE
              + ("content-length: " + PIECES * PIECE_BYTES + "\r\n\r\n");
      for (OutputStream out : connections) {
        out.write(head.getBytes(StandardCharsets.US_ASCII));
      }
      for (int i = 0; i < PIECES; i++) {
        Thread.sleep(PAUSE_MILLIS);
        for (OutputStream out : connections) {
          out.write(new byte[PIECE_BYTES]);
        }
      }
      assertThat(blocking.get().orElseThrow().value()).hasSize(PIECES * PIECE_BYTES);
      assertThat(async.get().orElseThrow().value()).hasSize(PIECES * PIECE_BYTES);
    }
  }
}
