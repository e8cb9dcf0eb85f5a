package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.exchange.Response;
import io.quorate.replication.api.BodyParts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Long responses from the leader, which are streamed to clients as they arrive. */
final class LeaderConnectionHandlerTest {

  private static final int LENGTH = 600_000;

  private final List<Channel> free = new ArrayList<>();
  private final List<Response> responses = new ArrayList<>();
  private final LeaderConnectionHandler connection =
      new LeaderConnectionHandler("leader:80", free::add, () -> false);
  private final EmbeddedChannel channel = new EmbeddedChannel(connection.newDecoder(), connection);

  @BeforeEach
  void sendRequest() {
    connection.send(
        new OutgoingRequest.Builder(HttpMethod.GET, "/v1/kv/k", "leader:80").build(),
        new LeaderConnectionHandler.Receiver() {
          @Override
          public void onResponse(Response response) {
            responses.add(response);
          }

          @Override
          public void onFailure(String reason) {
            throw new AssertionError(reason);
          }
        });
    receive("HTTP/1.1 200 OK\r\ncontent-type: a/b\r\ncontent-length: " + LENGTH + "\r\n\r\n");
  }

  private void receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, StandardCharsets.ISO_8859_1));
  }

  private BodyParts parts() {
    return Objects.requireNonNull(responses.get(0).parts());
  }

  private CompletableFuture<@Nullable ByteBuf> next() {
    return parts().next().toCompletableFuture();
  }

  @Test
  void leaderIsNotReadFromWhileTheClientReadsNothing() {
    receive("v".repeat(LENGTH / 2));
    assertThat(channel.config().isAutoRead()).isFalse();
    int consumed = 0;
    while (!channel.config().isAutoRead()) {
      ByteBuf part = Objects.requireNonNull(next().join());
      consumed += part.readableBytes();
      part.release();
    }
    assertThat(consumed).isLessThan(LENGTH / 2);
    parts().close();
  }

  @Test
  void freeConnectionIsReadFromEvenIfTheClientIsSlow() {
    receive("v".repeat(LENGTH / 2));
    assertThat(channel.config().isAutoRead()).isFalse();
    receive("v".repeat(LENGTH / 2)); // already in flight
    assertThat(free).containsExactly(channel);
    assertThat(channel.config().isAutoRead()).isTrue();
    int consumed = 0;
    for (ByteBuf part = next().join(); part != null; part = next().join()) {
      consumed += part.readableBytes();
      part.release();
      assertThat(channel.config().isAutoRead()).isTrue();
    }
    assertThat(consumed).isEqualTo(LENGTH);
    parts().close();
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void stalledResponseIsAborted() {
    receive("v".repeat(100_000));
    CompletableFuture<@Nullable ByteBuf> part = next();
    while (part.isDone()) {
      Objects.requireNonNull(part.join()).release();
      part = next();
    }
    channel.advanceTimeBy(31, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();
    assertThat(part).isCompletedExceptionally();
    assertThat(channel.isOpen()).isFalse();
    assertThat(free).containsExactly(channel);
  }
}
