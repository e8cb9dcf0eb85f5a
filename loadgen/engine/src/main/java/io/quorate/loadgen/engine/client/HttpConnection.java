package io.quorate.loadgen.engine.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 connection to a node, one request at a time. The first request connects, and the
 * first one after a disconnect reconnects. All state is confined to the event loop.
 *
 * <p>Closes an abandoned channel without waiting for the result.
 */
public final class HttpConnection implements Connection {
  private static final long TIMEOUT_CHECK_MILLIS = 100;

  private final EventLoop loop;
  private final LongSupplier clock;
  private final Bootstrap bootstrap;
  private final NodeUrl node;
  private final ClientAccess access;
  private final Duration responseTimeout;

  private @Nullable Channel channel;

  /** Receives the response. Invariant: not null exactly while a request is in flight. */
  private @Nullable Consumer<Response> callback;

  /** Whether the callback needs the response body. */
  private boolean keepsBody;

  private long sentNanos;
  private boolean closed;

  HttpConnection(
      EventLoop loop,
      LongSupplier clock,
      Bootstrap bootstrap,
      NodeUrl node,
      ClientAccess access,
      Duration responseTimeout,
      BiConsumer<ChannelPipeline, LoadResponseDecoder.Receiver> addDecoder) {
    this.loop = loop;
    this.clock = clock;
    this.node = node;
    this.access = access;
    this.responseTimeout = responseTimeout;
    this.bootstrap =
        bootstrap.handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel opened) {
                if (node.encrypted()) {
                  opened
                      .pipeline()
                      .addLast(
                          access.tls().newHandler(opened.alloc(), node.socketHost(), node.port()));
                }
                addDecoder.accept(opened.pipeline(), new ResponseReceiver(opened));
                opened.pipeline().addLast(new DisconnectHandler());
              }
            });
  }

  @Override
  public void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse) {
    assert loop.inEventLoop();
    assert callback == null;
    callback = onResponse;
    this.keepsBody = keepsBody;
    sentNanos = clock.getAsLong();
    Channel open = channel;
    if (closed) {
      request.release();
      fail("closed");
    } else if (open != null && open.isActive()) {
      write(open, request);
    } else {
      bootstrap.connect().addListener((ChannelFuture connect) -> connected(connect, request));
    }
  }

  /** Encodes a request and sends it. */
  public void send(LoadRequest request, boolean keepsBody, Consumer<Response> onResponse) {
    send(request.encode(node, access.headers()), keepsBody, onResponse);
  }

  /** Sends a request and keeps the body of its response. Must not be called on the event loop. */
  public CompletableFuture<Response> submit(LoadRequest request) {
    return submit(request.encode(node, access.headers()));
  }

  /** The same for an encoded request, of which it releases one reference. */
  public CompletableFuture<Response> submit(ByteBuf request) {
    CompletableFuture<Response> response = new CompletableFuture<>();
    loop.execute(() -> send(request, true, response::complete));
    return response;
  }

  private void connected(ChannelFuture connect, ByteBuf request) {
    if (!connect.isSuccess() || closed) {
      request.release();
      connect.channel().close();
      fail("no connection to " + node + ": " + reason(connect.cause()));
      return;
    }
    Channel opened = connect.channel();
    channel = opened;
    scheduleTimeoutCheck(opened);
    write(opened, request);
  }

  /** Reports a failed write to {@link DisconnectHandler}, without a promise for each write. */
  private void write(Channel open, ByteBuf request) {
    sentNanos = clock.getAsLong();
    open.writeAndFlush(request, open.voidPromise());
  }

  /** One timer for each connection, not for each request. */
  private void scheduleTimeoutCheck(Channel open) {
    var timer =
        loop.scheduleAtFixedRate(
            () -> {
              if (callback != null && clock.getAsLong() - sentNanos > responseTimeout.toNanos()) {
                abandon(
                    open,
                    "no response from " + node + " within " + responseTimeout.toMillis() + " ms");
              }
            },
            TIMEOUT_CHECK_MILLIS,
            TIMEOUT_CHECK_MILLIS,
            TimeUnit.MILLISECONDS);
    open.closeFuture().addListener(closing -> timer.cancel(false));
  }

  /**
   * Closes a channel and fails its request. Does nothing if the channel has already been replaced.
   */
  private void abandon(Channel old, String reason) {
    if (channel != old) {
      return;
    }
    channel = null;
    old.close();
    fail(reason);
  }

  /**
   * Fails the request asynchronously: the disconnect may be detected while it is still being sent.
   */
  private void fail(String reason) {
    Response none = Response.none(reason);
    loop.execute(() -> finish(none));
  }

  private void finish(Response response) {
    Consumer<Response> pending = callback;
    callback = null;
    if (pending != null) {
      pending.accept(response);
    }
  }

  private static String reason(@Nullable Throwable cause) {
    if (cause == null) {
      return "closed";
    }
    return Transport.reason(cause);
  }

  /** Closes the connection and fails any request in flight. Thread-safe. */
  @Override
  public void close() {
    loop.execute(
        () -> {
          closed = true;
          if (channel != null) {
            abandon(channel, "closed");
          }
        });
  }

  private final class ResponseReceiver implements LoadResponseDecoder.Receiver {
    private final Channel from;

    ResponseReceiver(Channel from) {
      this.from = from;
    }

    @Override
    public boolean wantsBody() {
      return keepsBody;
    }

    @Override
    public void onResponse(int status, @Nullable Revision version, byte[] body, boolean isLast) {
      if (callback == null) {
        abandon(from, node + " sent an unsolicited response");
        return;
      }
      if (isLast) {
        channel = null;
        from.close();
      }
      finish(new Response(status, version, body, sentNanos, clock.getAsLong(), null));
    }

    @Override
    public void onMalformed(String reason) {
      abandon(from, node + ": " + reason);
    }
  }

  private final class DisconnectHandler extends ChannelInboundHandlerAdapter {
    @Override
    public void channelInactive(ChannelHandlerContext context) {
      abandon(
          context.channel(),
          "connection to " + node + " was closed before the response was complete");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      abandon(context.channel(), "connection to " + node + " failed: " + reason(cause));
    }
  }
}
