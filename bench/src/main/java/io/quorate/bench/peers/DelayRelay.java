package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * TCP relays on loopback that hold all data back for half a round trip in each direction, without
 * limiting bandwidth. A new connection takes one more round trip, as TCP's handshake does. As with
 * any proxy, a connection to a stopped server is accepted and then closed, not refused.
 */
public final class DelayRelay implements Network, AutoCloseable {
  /** Beyond this many bytes in transit, a connection's sender is no longer read. */
  private static final int MAX_BYTES_IN_TRANSIT = 16 << 20;

  private final EventLoopGroup loop = SingleEventLoop.start("relay");
  private volatile long oneWayNanos;

  /** Applies to all data that arrives from now on. A new relay has no delay. */
  public void setRoundTrip(Duration roundTrip) {
    oneWayNanos = roundTrip.toNanos() / 2;
  }

  @Override
  public List<Endpoint> endpoints(int count) throws CommandException {
    List<Endpoint> endpoints = new ArrayList<>();
    for (int at = 0; at < count; at++) {
      Endpoint endpoint = Endpoint.of(LoopbackPort.next(), LoopbackPort.next());
      SingleEventLoop.listen(loop, endpoint.advertised().port(), new Acceptor(endpoint.bound()));
      endpoints.add(endpoint);
    }
    return endpoints;
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  /** Connects each client to the server. */
  private final class Acceptor extends ChannelInitializer<Channel> {
    private final NodeUrl server;

    Acceptor(NodeUrl server) {
      this.server = server;
    }

    @Override
    protected void initChannel(Channel client) {
      long now = System.nanoTime();
      client.config().setAutoRead(false);
      Direction back = new Direction(client, now + 2 * oneWayNanos);
      ChannelFuture connect =
          SingleEventLoop.client(loop, back).connect(LocalCluster.HOST, server.port());
      client.pipeline().addLast(new Direction(connect.channel(), now + 3 * oneWayNanos));
      connect.addListener(done -> client.config().setAutoRead(true));
    }
  }

  /** Delivers what a channel reads, and finally its close, to another channel in order. */
  private final class Direction extends ChannelInboundHandlerAdapter {
    private final Channel receiver;
    private final Queue<Runnable> inTransit = new ArrayDeque<>();
    private long lastDueNanos;
    private long bytesInTransit;

    Direction(Channel receiver, long firstDueNanos) {
      this.receiver = receiver;
      this.lastDueNanos = firstDueNanos;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
      int bytes = ((ByteBuf) data).readableBytes();
      count(context, bytes);
      delay(() -> receiver.writeAndFlush(data).addListener(done -> count(context, -bytes)));
    }

    /** Also called if the connection was refused. */
    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      delay(
          () ->
              receiver
                  .writeAndFlush(Unpooled.EMPTY_BUFFER)
                  .addListener(ChannelFutureListener.CLOSE));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
      context.close();
    }

    private void count(ChannelHandlerContext sender, int bytes) {
      bytesInTransit += bytes;
      sender.channel().config().setAutoRead(bytesInTransit < MAX_BYTES_IN_TRANSIT);
    }

    /** Timers with the same due time may fire in any order, so each runs the oldest delivery. */
    private void delay(Runnable delivery) {
      long now = System.nanoTime();
      long waitNanos = Math.max(oneWayNanos, lastDueNanos - now);
      lastDueNanos = now + waitNanos;
      inTransit.add(delivery);
      loop.schedule(() -> inTransit.remove().run(), waitNanos, TimeUnit.NANOSECONDS);
    }
  }
}
