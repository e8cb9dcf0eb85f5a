package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.quorate.client.http.NodeUrl;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * A node and its client in virtual time, on the thread that creates them. The node serves one
 * request at a time and responds with a version. Only serving takes time, so every latency is
 * exact.
 */
public final class SimulatedNode implements AutoCloseable {
  /** The resolution of virtual time. Service times and schedules must be multiples of it. */
  public static final Duration TICK = Duration.ofNanos(100_000);

  private static final Duration MAX_RUN = Duration.ofMinutes(1);

  private final MockTicker ticker = Ticker.newMockTicker();
  private final ManualIoEventLoop loop =
      new ManualIoEventLoop(null, Thread.currentThread(), LocalIoHandler.newFactory(), ticker);
  private final LongFunction<Duration> serviceTime;
  private final HttpClient client;
  private long requests;

  /** When the node will have served all requests received so far. */
  private long busyUntilNanos;

  /**
   * @param serviceTime how long the node takes for each request, by its number from 1
   */
  public SimulatedNode(LongFunction<Duration> serviceTime) {
    this.serviceTime = serviceTime;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(LocalServerChannel.class)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel accepted) {
                    accepted
                        .pipeline()
                        .addLast(new HttpRequestDecoder(), new HttpObjectAggregator(1 << 20))
                        .addLast(new RequestHandler());
                  }
                })
            .bind(LocalAddress.ANY);
    runDueTasks();
    SocketAddress address = bound.channel().localAddress();
    ChannelFactory<Channel> channels =
        () ->
            new LocalChannel() {
              @Override
              public ChannelFuture connect(SocketAddress ignored, ChannelPromise promise) {
                return super.connect(address, promise);
              }
            };
    client =
        new HttpClient(
            loop, new Bootstrap().channelFactory(channels).disableResolver(), ticker::nanoTime);
  }

  /** A client whose connections all lead to this node. */
  public HttpClient client() {
    return client;
  }

  /** A placeholder: the client opens no socket. */
  public NodeUrl url() {
    return new NodeUrl("simulated.invalid", 80);
  }

  /** How many requests the node has received. */
  public long requests() {
    return requests;
  }

  /** Advances virtual time until the future completes, and returns its result. */
  public <T> T runUntil(CompletableFuture<T> future) {
    long deadlineNanos = ticker.nanoTime() + MAX_RUN.toNanos();
    runDueTasks();
    while (!future.isDone() && ticker.nanoTime() < deadlineNanos) {
      ticker.advance(TICK.toNanos(), TimeUnit.NANOSECONDS);
      runDueTasks();
    }
    assertThat(future).as("after %s of virtual time", MAX_RUN).isDone();
    return future.join();
  }

  /** Runs a call that waits for the client's loop. Virtual time does not advance meanwhile. */
  public void runBlocking(Runnable call) {
    CompletableFuture<Void> done = CompletableFuture.runAsync(call);
    while (!done.isDone()) {
      runDueTasks();
    }
    done.join();
  }

  private void runDueTasks() {
    int ran;
    do {
      ran = loop.runNow();
    } while (ran > 0);
  }

  @Override
  public void close() {
    runDueTasks();
    loop.shutdownGracefully(0, 0, TimeUnit.NANOSECONDS);
    while (!loop.isTerminated()) {
      loop.runNow();
    }
  }

  private final class RequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      requests++;
      long nowNanos = ticker.nanoTime();
      busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + serviceTime.apply(requests).toNanos();
      String response =
          "HTTP/1.1 200 OK\r\netag: \"1." + requests + "\"\r\ncontent-length: 0\r\n\r\n";
      loop.schedule(
          () -> {
            context.writeAndFlush(Unpooled.copiedBuffer(response, StandardCharsets.US_ASCII));
          },
          busyUntilNanos - nowNanos,
          TimeUnit.NANOSECONDS);
    }
  }
}
