package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EtcdGrpcClientTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  @TempDir private Path directory = Path.of("");

  @Test
  void messageIsThatOfThePublishedFormat() {
    ByteBuf message = EtcdGrpcClient.message("key", "value");
    assertThat(ByteBufUtil.hexDump(message))
        .isEqualTo("000000000c" + "0a03" + hex("key") + "1205" + hex("value"));
  }

  @Test
  void lengthOfALargeValueIsAVarint() {
    ByteBuf message = EtcdGrpcClient.message("key", new byte[100_000]);
    assertThat(ByteBufUtil.hexDump(message, 0, 14))
        .isEqualTo("00000186a9" + "0a03" + hex("key") + "12a08d06");
    assertThat(message.readableBytes()).isEqualTo(100_014);
  }

  @Test
  void callsWithStatusZeroCount() throws Exception {
    assertThat(load("0").getTotalCount()).isGreaterThanOrEqualTo(4);
  }

  @Test
  void refusedCallIsNoMeasurement() {
    assertThatThrownBy(() -> load("14"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("grpc-status: 14");
  }

  @Test
  void missingServerIsAnError() throws Exception {
    int port = LoopbackPort.next();
    try (TestBench bench = new TestBench(directory)) {
      assertThatThrownBy(() -> EtcdGrpcClient.time(bench.bench(), port, 1, Duration.ZERO, SHORT))
          .isInstanceOf(CommandException.class)
          .hasMessageStartingWith("etcd: ");
    }
  }

  /** Loads a server that ends each call with this status. */
  private Histogram load(String status) throws CommandException {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (TestBench bench = new TestBench(directory)) {
      Channel server =
          new ServerBootstrap()
              .group(loop)
              .channel(NioServerSocketChannel.class)
              .childHandler(new Server(status))
              .bind(LocalCluster.HOST, 0)
              .syncUninterruptibly()
              .channel();
      int port = ((InetSocketAddress) server.localAddress()).getPort();
      return EtcdGrpcClient.time(bench.bench(), port, 4, Duration.ZERO, SHORT);
    } finally {
      loop.shutdownGracefully().awaitUninterruptibly(100);
    }
  }

  private static String hex(String text) {
    return ByteBufUtil.hexDump(text.getBytes(StandardCharsets.US_ASCII));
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
          var fields = new DefaultHttp2Headers().status("200").add("grpc-status", status);
          context.writeAndFlush(new DefaultHttp2HeadersFrame(fields, true).stream(data.stream()));
        }
      }
    }
  }
}
