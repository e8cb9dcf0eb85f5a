package io.quorate.peer.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.peer.link.LinkPool.Stream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A pool whose follower is the test. Time passes only in the argument of {@code expire}. */
final class LinkPoolTest {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n";
  private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";

  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private final List<String> events = new ArrayList<>();
  private final LinkPool pool =
      new LinkPool(
          Runnable::run, this::connect, new RequestHeads("host", () -> "", () -> "c", () -> "c"));

  private CompletableFuture<Channel> connect() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channels.add(channel);
    return CompletableFuture.completedFuture(channel);
  }

  @AfterEach
  void releaseBuffers() {
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
  }

  private void send(Stream stream, String path, int bytes) {
    pool.send(
        stream,
        path,
        Unpooled.wrappedBuffer(new byte[bytes]),
        new LinkConnectionHandler.Exchange() {
          @Override
          public long timeoutNanos() {
            return TIMEOUT_NANOS;
          }

          @Override
          public void onProgress(long nowNanos) {
            events.add(path + " progressed");
          }

          @Override
          public void onResponse(LinkResponse response) {
            events.add(path + (response.proxied() ? " proxied" : " done"));
          }

          @Override
          public void failed(Throwable cause) {
            events.add(path + " failed");
          }
        });
  }

  private void receive(int channel, String text) {
    channels.get(channel).writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
  }

  private void expireAfter(int timeouts) {
    pool.expire(System.nanoTime() + timeouts * TIMEOUT_NANOS);
  }

  @Test
  void streamIsPipelinedOnOneConnectionAndDelaysNoOther() {
    send(Stream.DATA, "a", 1);
    send(Stream.DATA, "b", 1);
    send(Stream.CONTROL, "hello", 1);
    assertThat(channels.get(0).outboundMessages()).hasSize(2);
    receive(1, OK);
    receive(0, OK + OK);
    assertThat(events).containsExactly("hello done", "a done", "b done");
  }

  @Test
  void closingResponseFailsTheRequestsBehindIt() {
    send(Stream.DATA, "a", 1);
    send(Stream.DATA, "b", 1);
    receive(0, "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 0\r\n\r\n");
    assertThat(events).containsExactly("a done", "b failed");
  }

  @Test
  void withoutReportsTheTimeoutGrowsWithTheBody() {
    send(Stream.DATA, "large", 1 << 20);
    send(Stream.CONTROL, "hello", 100);
    expireAfter(4);
    assertThat(events).containsExactly("hello failed");
    expireAfter(8);
    assertThat(events).endsWith("large failed");
  }

  @Test
  void transferFailsSoonAfterItsReportsEnd() {
    send(Stream.DATA, "large", 1 << 20);
    receive(0, CONTINUE + CONTINUE);
    expireAfter(4);
    assertThat(events).containsExactly("large progressed", "large progressed", "large failed");
  }

  @Test
  void heartbeatOutlastsItsTimeoutWhileATransferFillsTheLink() {
    send(Stream.CONTROL, "hello", 100);
    long laterNanos = System.nanoTime() + 5 * TIMEOUT_NANOS;
    pool.onTransferProgress(laterNanos);
    pool.expire(laterNanos);
    assertThat(events).isEmpty();
    expireAfter(7);
    assertThat(events).containsExactly("hello failed");
  }

  @Test
  void partOfAPulledChunkIsProgress() {
    send(Stream.DATA, "pull", 1);
    receive(0, "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nx");
    receive(0, "y");
    assertThat(events).containsExactly("pull progressed", "pull done");
  }

  @Test
  void pauseOfThisProcessFailsNoRequest() {
    send(Stream.CONTROL, "hello", 100);
    long laterNanos = System.nanoTime() + 5 * TIMEOUT_NANOS;
    pool.onPaused(5 * TIMEOUT_NANOS, laterNanos);
    pool.expire(laterNanos);
    receive(0, OK);
    assertThat(events).containsExactly("hello done");
  }

  @Test
  void serverHeaderRevealsAProxy() {
    send(Stream.DATA, "a", 1);
    receive(0, "HTTP/1.1 200 OK\r\nServer: envoy\r\ncontent-length: 0\r\n\r\n");
    assertThat(events).containsExactly("a proxied");
  }
}
