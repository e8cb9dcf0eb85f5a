package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** One connection, on an event loop whose budget other handshakes use up. */
final class HandshakePacingHandlerTest {
  private final EmbeddedChannel loop = new EmbeddedChannel();
  private long nowNanos;
  private final HandshakeQueue queue = new HandshakeQueue(loop.eventLoop(), () -> nowNanos);
  private final CompletableFuture<Boolean> handshake = new CompletableFuture<>();
  private final List<Object> passed = new ArrayList<>();
  private final EmbeddedChannel connection =
      new EmbeddedChannel(new HandshakePacingHandler(queue, handshake), new Recorder());

  private void useUpBudget() {
    queue.submit(0, () -> nowNanos += HandshakeQueue.BUDGET_NANOS);
  }

  @Test
  void laterReadWaitsTooAndNothingOvertakesIt() {
    connection.writeInbound("hello");
    useUpBudget();

    connection.writeInbound("second hello", "rest");
    connection.pipeline().fireUserEventTriggered("end of input");
    assertThat(passed).containsExactly("hello", "complete");
    assertThat(connection.config().isAutoRead()).isFalse();

    loop.runScheduledPendingTasks();
    assertThat(passed)
        .containsExactly("hello", "complete", "second hello", "rest", "complete", "end of input");
    assertThat(connection.config().isAutoRead()).isTrue();
  }

  @Test
  void readsAfterTheHandshakeDoNotWait() {
    handshake.complete(true);
    connection.writeInbound("finished");
    useUpBudget();

    connection.writeInbound("request");

    assertThat(passed).contains("request");
  }

  @Test
  void connectionThatClosesWhileItWaitsCostsNoHandshakeAndNoBuffer() {
    ByteBuf hello = Unpooled.buffer().writeByte(22);
    useUpBudget();
    connection.writeInbound(hello);

    connection.finish();
    loop.runScheduledPendingTasks();

    assertThat(passed).isEmpty();
    assertThat(hello.refCnt()).isZero();
  }

  private final class Recorder extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      passed.add(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
      passed.add("complete");
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      passed.add(event);
    }
  }
}
