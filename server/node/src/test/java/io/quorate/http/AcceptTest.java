package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many waiting connections a server accepts before it turns to the open ones again. */
final class AcceptTest {

  /** Fits into the smallest accept backlog that operating systems have by default. */
  private static final int WAITING = 100;

  @ParameterizedTest(name = "epoll {0}, limit {1}")
  @CsvSource({
    "true, 10000, 100",
    "true, 40, 40",
    "true, 2, 16",
    "false, 10000, 100",
    "false, 40, 40",
    "false, 2, 16"
  })
  void oneIterationAcceptsAllThatFitButFewBeyondTheLimit(boolean epoll, int limit, int accepted)
      throws Exception {
    assumeTrue(!epoll || Epoll.isAvailable());
    EventLoopGroup loop =
        new MultiThreadIoEventLoopGroup(
            1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    Class<? extends ServerChannel> type =
        epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    HttpServer server = Loopback.server(TestOptions.withMaxConnections(limit));
    List<Socket> clients = new ArrayList<>();
    try {
      Channel listener = server.bind(loop, type, "127.0.0.1", 0).sync().channel();
      FirstBatch first = new FirstBatch();
      listener.pipeline().addFirst(first);
      while (clients.size() < WAITING) {
        clients.add(Loopback.connect(((InetSocketAddress) listener.localAddress()).getPort()));
      }

      server.serve(new TestLeader(1));

      assertThat(first.size.get(1, TimeUnit.MINUTES)).isEqualTo(accepted);
      listener.close().sync();
    } finally {
      for (Socket client : clients) {
        client.close();
      }
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  private static final class FirstBatch extends ChannelInboundHandlerAdapter {
    final CompletableFuture<Integer> size = new CompletableFuture<>();
    private int connections;

    @Override
    public void channelRead(ChannelHandlerContext context, Object connection) {
      connections++;
      context.fireChannelRead(connection);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      size.complete(connections);
      context.fireChannelReadComplete();
    }
  }
}
