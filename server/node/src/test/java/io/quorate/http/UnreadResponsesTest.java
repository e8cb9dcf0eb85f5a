package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.access.Credentials;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Load;
import io.quorate.http.exchange.Routes;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.memory.NodeMemory;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Clients that do not read what is sent to them, over real sockets. */
final class UnreadResponsesTest {

  /** More than the buffers of both sockets hold. */
  private static final int LARGE = 12 << 20;

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestLeader leader = new TestLeader(1);
  private final Wire writer = new Wire(leader, options(60_000, Long.MAX_VALUE));

  private static HttpOptions options(long responseMillis, long responseBytes) {
    HttpOptions.Timeouts defaults = HttpOptions.Timeouts.DEFAULT;
    return TestOptions.withMaxValueBytes(LARGE)
        .with(
            new HttpOptions.Timeouts(
                defaults.idleNanos(),
                defaults.headNanos(),
                defaults.bodyNanos(),
                TimeUnit.MILLISECONDS.toNanos(responseMillis)))
        .with(Load.DEFAULT.withMaxRequests(100).withMaxResponseBytes(responseBytes));
  }

  private int serveLargeValue(HttpOptions options) {
    assertThat(writer.put("/v1/kv/k", "v".repeat(LARGE)).status()).isEqualTo(200);
    return loopback.serve(Loopback.server(options), leader);
  }

  @Test
  void stalledClientIsCutOff() throws IOException {
    int port = serveLargeValue(options(200, Long.MAX_VALUE));
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request("GET", "/v1/kv/k", ""));
      await().until(() -> isCut(socket));
    }
  }

  /** Whether the other side has closed the connection. */
  private static boolean isCut(Socket socket) {
    try {
      Loopback.send(socket, "\r\n");
      return false;
    } catch (IOException closed) {
      return true;
    }
  }

  @Test
  void slowClientIsCutOffOnlyOnceItStopsReading() {
    Throttled slow =
        new Throttled(
            initializer(
                HttpServer.routes(new TestFollower(), HttpOptions.DEFAULT), HttpOptions.DEFAULT));
    slow.freezeTime();
    slow.writeInbound(
        Unpooled.copiedBuffer(Wire.request("GET", "/v1/status", ""), StandardCharsets.US_ASCII));
    for (int i = 0; i < 20; i++) {
      slow.allowBytes(10);
      passSeconds(slow, 20);
    }
    assertThat(slow.isOpen()).isTrue();
    passSeconds(slow, 40);
    assertThat(slow.isOpen()).isFalse();
  }

  private static void passSeconds(EmbeddedChannel channel, int seconds) {
    for (int i = 0; i < seconds; i++) {
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
      channel.runScheduledPendingTasks();
    }
  }

  /** A channel whose peer reads only as many bytes as the test allows. */
  private static final class Throttled extends EmbeddedChannel {

    private long writableBytes;

    Throttled(HttpChannelInitializer pipeline) {
      super(pipeline);
    }

    void allowBytes(long bytes) {
      writableBytes = bytes;
      unsafe().flush();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer out) {
      while (writableBytes > 0 && out.current() instanceof ByteBuf next) {
        long written = Math.min(writableBytes, next.readableBytes());
        writableBytes -= written;
        out.removeBytes(written);
      }
    }
  }

  @Test
  void unreadResponsesBeyondTheLimitBlockOtherRequestsUntilRead() throws IOException {
    int port = serveLargeValue(options(60_000, 1 << 20));
    try (Socket lazy = Loopback.connect(port);
        Socket other = Loopback.connect(port)) {
      Loopback.send(lazy, Wire.request("GET", "/v1/kv/k", "", "Connection: close"));
      await().until(() -> status(other, "/v1/kv/absent") == 503);
      assertThat(status(other, "/livez")).isEqualTo(200);
      assertThat(Loopback.untilClosed(lazy).get(0).body()).hasSize(LARGE);
      await().until(() -> status(other, "/v1/kv/absent") == 404);
    }
  }

  @Test
  void unreadPageCountsItsCopiesOfTheValues() {
    for (int key = 0; key < 500; key++) {
      assertThat(writer.put("/v1/kv/k" + key, "v".repeat(2_000)).status()).isEqualTo(200);
    }
    HttpOptions options = options(60_000, 800_000);
    HttpChannelInitializer pipeline = initializer(HttpServer.routes(leader, options), options);
    Throttled lazy = new Throttled(pipeline);

    lazy.writeInbound(
        Unpooled.copiedBuffer(
            Wire.request("GET", "/v1/kv?values=true&limit=500", ""), StandardCharsets.US_ASCII));
    assertThat(statusLine(pipeline)).contains(" 503 ");

    for (int turn = 0; turn < 1_000; turn++) {
      lazy.allowBytes(Long.MAX_VALUE);
      lazy.runPendingTasks();
    }
    assertThat(lazy.isOpen()).isTrue();
    assertThat(statusLine(pipeline)).contains(" 404 ");
  }

  private static String statusLine(HttpChannelInitializer pipeline) {
    EmbeddedChannel other = new EmbeddedChannel(pipeline);
    other.writeInbound(
        Unpooled.copiedBuffer(
            Wire.request("HEAD", "/v1/kv/absent", ""), StandardCharsets.US_ASCII));
    ByteBuf response = other.readOutbound();
    String line = response.toString(StandardCharsets.US_ASCII).lines().findFirst().orElseThrow();
    response.release();
    other.finishAndReleaseAll();
    return line;
  }

  private static int status(Socket socket, String path) throws IOException {
    Loopback.send(socket, Wire.request("HEAD", path, ""));
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) socket.getInputStream().read());
    }
    return Integer.parseInt(head.substring(9, 12));
  }

  private static HttpChannelInitializer initializer(Routes routes, HttpOptions options) {
    return new HttpChannelInitializer(
        new CurrentRoutes(CurrentRoutes.RoleRoutes.of(routes, options)),
        options,
        NodeMemory.unlimited(),
        Credentials.UNSECURED,
        new DefaultChannelGroup(GlobalEventExecutor.INSTANCE),
        () -> false,
        routes.counts(),
        () -> 0);
  }
}
