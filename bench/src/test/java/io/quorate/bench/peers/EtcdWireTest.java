package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EtcdWireTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  @TempDir private Path directory = Path.of("");

  @Test
  void messageIsThatOfThePublishedFormat() {
    ByteBuf message = EtcdMessages.message("key", new byte[] {1, 2});
    assertThat(ByteBufUtil.hexDump(message)).isEqualTo("0000000009" + "0a036b6579" + "12020102");
  }

  @Test
  void lengthOfALargeValueIsAVarint() {
    ByteBuf message = EtcdMessages.message("key", new byte[100_000]);
    assertThat(ByteBufUtil.hexDump(message, 0, 14))
        .isEqualTo("00000186a9" + "0a036b6579" + "12a08d06");
    assertThat(message.readableBytes()).isEqualTo(100_014);
  }

  @Test
  void callsWithStatusZeroCount() throws Exception {
    assertThat(loadStub("0").getTotalCount()).isGreaterThanOrEqualTo(4);
  }

  @Test
  void refusedCallIsNoMeasurement() {
    assertThatThrownBy(() -> loadStub("14"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("etcd: gRPC status 14");
  }

  @Test
  void missingServerIsAnError() {
    int port = LoopbackPort.next();
    assertThatThrownBy(() -> load(port))
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith("etcd: ");
  }

  private Histogram load(int port) throws CommandException {
    try (TestBench bench = new TestBench(directory)) {
      return new SmallPuts(bench.bench(), "etcd", new EtcdWire(port))
          .latencies(4, Duration.ZERO, SHORT);
    }
  }

  /** Loads a server that ends each call with this status. */
  private Histogram loadStub(String status) throws CommandException {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      Channel server =
          new ServerBootstrap()
              .group(loop)
              .channel(NioServerSocketChannel.class)
              .childHandler(new Server(status))
              .bind(LocalCluster.HOST, 0)
              .syncUninterruptibly()
              .channel();
      int port = ((InetSocketAddress) server.localAddress()).getPort();
      return load(port);
    } finally {
      loop.shutdownGracefully().awaitUninterruptibly(100);
    }
  }

  private static final class Server extends ChannelInitializer<Channel> {
    private final String status;

    private Server(String status) {
      this.status = status;
    }

    @Override
    protected void initChannel(Channel channel) {
      channel.pipeline().addLast(Http2FrameCodecBuilder.forServer().build(), new StatusHandler());
    }

    private final class StatusHandler extends SimpleChannelInboundHandler<Http2Frame> {
      @Override
      protected void channelRead0(ChannelHandlerContext context, Http2Frame frame) {
        if (frame instanceof Http2DataFrame data && data.isEndStream()) {
          var head =
              new DefaultHttp2Headers().status("200").add("content-type", "application/grpc");
          ByteBuf emptyMessage = Unpooled.buffer().writeByte(0).writeInt(0);
          var trailers = new DefaultHttp2Headers().add("grpc-status", status);
          context.write(new DefaultHttp2HeadersFrame(head).stream(data.stream()));
          context.write(new DefaultHttp2DataFrame(emptyMessage).stream(data.stream()));
          context.writeAndFlush(new DefaultHttp2HeadersFrame(trailers, true).stream(data.stream()));
        }
      }
    }
  }
}
