package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader whose follower is behind a relay of at most 400 KiB/s. */
@Tag("slow")
final class SlowLinkTest {
  @AutoClose private final LocalNodes nodes = new LocalNodes().set("LINK_TIMEOUT_MS", "1000");

  @Test
  void valueThatTakesLongerThanAllTimeoutsIsSentOnce() throws Exception {
    try (Relay relay = new Relay(nodes.start("ROLE", "follower", "BODY_TIMEOUT_MS", "100").url())) {
      relay.slowDown(Duration.ofMillis(20));
      String leader =
          nodes.start("ROLE", "leader", "FOLLOWER_URLS", relay.url(), "WRITE_QUORUM", "1").url();
      await().until(() -> nodes.send("PUT", leader + "/v1/kv/small", "v").statusCode() == 200);

      assertThat(
              nodes
                  .send("PUT", leader + "/v1/kv/large?timeout=30s", new byte[1_000_000])
                  .statusCode())
          .isEqualTo(200);

      Scrape scrape = Scrape.of(nodes.get(leader + "/metrics").body());
      String follower = "{follower=\"" + URI.create(relay.url()).getAuthority() + "\"}";
      assertThat(scrape.value("quorate_follower_sent_bytes_total" + follower)).isLessThan(2e6);
      assertThat(scrape.value("quorate_replication_network_round_trip_seconds" + follower))
          .isPositive();
    }
  }

  @Test
  void nodeReportsRepeatedlyThatABodyIsArriving() throws Exception {
    URI node = URI.create(nodes.start("ROLE", "follower").url());
    try (Socket socket = new Socket(node.getHost(), node.getPort())) {
      String head =
          "POST /v1/replication/append HTTP/1.1\r\nhost: "
              + node.getAuthority()
              + "\r\nconnection: quorate-progress\r\ncontent-length: 100000\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      String reports = "HTTP/1.1 100 Continue\r\n\r\n".repeat(2);
      await()
          .until(
              () -> {
                socket.getOutputStream().write(0);
                return socket.getInputStream().available() >= reports.length();
              });
      assertThat(socket.getInputStream().readNBytes(reports.length()))
          .asString(StandardCharsets.US_ASCII)
          .isEqualTo(reports);
    }
  }
}
