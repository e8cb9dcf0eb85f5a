package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.Promise;
import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.TestAuthority;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.TurnQueue;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One connection, on an event loop whose budget other handshakes use up. */
final class HandshakePacingHandlerTest {
  private final EmbeddedChannel loop = new EmbeddedChannel();
  private long nowNanos;
  private final TurnQueue queue =
      new TurnQueue(loop.eventLoop(), TurnQueue.HANDSHAKE_BUDGET_NANOS, () -> nowNanos);
  private final Promise<Boolean> handshake = loop.eventLoop().newPromise();
  private final List<Object> passed = new ArrayList<>();
  private final EmbeddedChannel connection =
      new EmbeddedChannel(new HandshakePacingHandler(queue, handshake), new Recorder());

  private void useUpBudget() {
    queue.submit(0, () -> nowNanos += TurnQueue.HANDSHAKE_BUDGET_NANOS);
  }

  @Test
  void laterReadWaitsTooAndNothingOvertakesIt() {
    connection.writeInbound("hello");
    useUpBudget();

    connection.writeInbound("second hello", "rest");
    connection.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    assertThat(passed).containsExactly("hello", "complete");
    assertThat(connection.config().isAutoRead()).isFalse();

    loop.runScheduledPendingTasks();
    assertThat(passed)
        .containsExactly(
            "hello",
            "complete",
            "second hello",
            "rest",
            "complete",
            ChannelInputShutdownEvent.INSTANCE);
    assertThat(connection.config().isAutoRead()).isTrue();
  }

  @Test
  void readsAfterTheHandshakeDoNotWait() {
    handshake.setSuccess(true);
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
    assertThat(connection.config().isAutoRead()).as("resumed in its turn").isFalse();
    assertThat(hello.refCnt()).isZero();
  }

  @Test
  void queueDoesNotRetainAClosedConnection() {
    useUpBudget();
    WeakReference<EmbeddedChannel> closed = closeWhileWaiting();

    for (int attempt = 0; attempt < 10 && closed.get() != null; attempt++) {
      System.gc();
    }

    assertThat(closed.get()).isNull();
  }

  private WeakReference<EmbeddedChannel> closeWhileWaiting() {
    var other = new EmbeddedChannel(new HandshakePacingHandler(queue, handshake));
    other.writeInbound("hello");
    other.finish();
    return new WeakReference<>(other);
  }

  @Test
  void helloOfAClientThatHasLeftIsDropped() {
    ByteBuf hello = Unpooled.buffer().writeByte(22);
    useUpBudget();
    connection.writeInbound(hello);

    connection.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    loop.runScheduledPendingTasks();

    assertThat(passed).containsExactly("complete", ChannelInputShutdownEvent.INSTANCE);
    assertThat(hello.refCnt()).isZero();
  }

  @Test
  void helloOfAHandshakeThatTimedOutIsDropped() {
    useUpBudget();
    connection.writeInbound("hello");

    handshake.setFailure(new TimeoutException());
    loop.runScheduledPendingTasks();

    assertThat(passed).containsExactly("complete");
  }

  @Test
  void tlsConnectionOfAServerIsPaced(@TempDir Path directory) throws Exception {
    new TestAuthority("ca").write(directory, "n0");
    Credentials credentials =
        Credentials.read(TestAuthority.settings(Tls.REQUIRED, directory, null), null);
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    var caller = new Caller(credentials, address, address);
    var server =
        new EmbeddedChannel(
            new TlsDetectionHandler(
                credentials, caller, TimeUnit.MINUTES.toNanos(1), new HttpCounts(), queue));
    useUpBudget();

    server.writeInbound(Unpooled.buffer().writeByte(22));
    assertThat(server.config().isAutoRead()).isFalse();

    loop.runScheduledPendingTasks();
    assertThat(server.config().isAutoRead()).isTrue();
    server.finishAndReleaseAll();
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
