package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A probe whose receiver is the test. */
final class BandwidthProbeTest {
  private static final long TIMEOUT_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final int PINGS = 2 * BandwidthProbe.MAX_IN_FLIGHT;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final LinkPool pool =
      new LinkPool(
          Runnable::run,
          () -> CompletableFuture.completedFuture(channel),
          new RequestHeads("host", () -> "", () -> "c", () -> "c"));
  private final CompletableFuture<Boolean> result =
      new BandwidthProbe(pool, PINGS * BandwidthProbe.PING_BYTES - 1, TIMEOUT_NANOS)
          .run(channel.eventLoop());

  @AfterEach
  void releaseBuffers() {
    channel.finishAndReleaseAll();
  }

  @Test
  void passesWithTheLastResponseAndClosesItsConnection() {
    respond("200 OK", PINGS - 1);
    assertThat(result).isNotDone();

    respond("200 OK", 1);
    assertThat(result).isCompletedWithValue(true);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void failsAtItsTimeoutAndStopsSending() {
    respond("200 OK", PINGS - 1);
    channel.advanceTimeBy(TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
    channel.runScheduledPendingTasks();

    assertThat(result).isCompletedWithValue(false);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void quickRefusalOfAProxyIsNoSignOfAWideLink() {
    respond("413 Content Too Large", 1);

    assertThat(result).isCompletedWithValue(false);
  }

  private void respond(String status, int times) {
    for (int i = 0; i < times; i++) {
      String head = "HTTP/1.1 " + status + "\r\ncontent-length: 0\r\n\r\n";
      channel.writeInbound(Unpooled.copiedBuffer(head, StandardCharsets.US_ASCII));
    }
  }
}
