package io.quorate.loadgen.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.1 connection to a node, one request at a time. The first request opens it, and the
 * next request after a loss opens it again. Only its event loop uses its state.
 *
 * <p>Closes an abandoned channel without waiting for the result.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class HttpConnectionHandler implements AutoCloseable {
  private static final long WATCH_MILLIS = 100;

  private final EventLoop loop;
  private final LongSupplier clock;
  private final Bootstrap bootstrap;
  private final NodeUrl node;
  private final ClientAccess access;
  private final Duration answerLimit;

  private @Nullable Channel channel;

  /** Receives the answer. Invariant: not null exactly while a request is under way. */
  private @Nullable Consumer<Response> waiting;

  /** Whether the receiver also wants the body. */
  private boolean keepsBody;

  private long sentNanos;
  private boolean closed;

  HttpConnectionHandler(
      EventLoop loop,
      LongSupplier clock,
      Bootstrap bootstrap,
      NodeUrl node,
      ClientAccess access,
      Duration answerLimit) {
    this.loop = loop;
    this.clock = clock;
    this.node = node;
    this.access = access;
    this.answerLimit = answerLimit;
    this.bootstrap =
        bootstrap
            .remoteAddress(InetSocketAddress.createUnresolved(node.socketHost(), node.port()))
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel opened) {
                    if (node.encrypted()) {
                      opened
                          .pipeline()
                          .addLast(
                              access
                                  .tls()
                                  .newHandler(opened.alloc(), node.socketHost(), node.port()));
                    }
                    opened
                        .pipeline()
                        .addLast(new ResponseDecoder(new Receiving(opened)))
                        .addLast(new LossHandler());
                  }
                });
  }

  EventLoop loop() {
    return loop;
  }

  /**
   * Sends a request and releases one reference to it. Calls {@code whenDone} exactly once, on the
   * event loop, with the complete answer or the reason why there is none. Call it only on the event
   * loop, and only when no request is under way.
   *
   * @param keepsBody whether to keep the body of the answer
   */
  public void send(ByteBuf request, boolean keepsBody, Consumer<Response> whenDone) {
    assert loop.inEventLoop();
    assert waiting == null;
    waiting = whenDone;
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

  /** The same for a request that is not encoded yet. */
  public void send(Request request, boolean keepsBody, Consumer<Response> whenDone) {
    send(request.encode(node, access.fields()), keepsBody, whenDone);
  }

  /** Sends a request and keeps the body of its answer. From any thread but the event loop's. */
  public CompletableFuture<Response> ask(Request request) {
    CompletableFuture<Response> answer = new CompletableFuture<>();
    loop.execute(() -> send(request, true, answer::complete));
    return answer;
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
    watch(opened);
    write(opened, request);
  }

  /** Reports a failed write to {@link LossHandler}, without a promise for each write. */
  private void write(Channel open, ByteBuf request) {
    sentNanos = clock.getAsLong();
    open.writeAndFlush(request, open.voidPromise());
  }

  /** One timer for each connection, not for each request. */
  private void watch(Channel open) {
    var timer =
        loop.scheduleAtFixedRate(
            () -> {
              if (waiting != null && clock.getAsLong() - sentNanos > answerLimit.toNanos()) {
                lost(open, "no answer from " + node + " within " + answerLimit.toMillis() + " ms");
              }
            },
            WATCH_MILLIS,
            WATCH_MILLIS,
            TimeUnit.MILLISECONDS);
    open.closeFuture().addListener(closing -> timer.cancel(false));
  }

  /** Abandons a channel, unless that was done before: another one may be in use by now. */
  private void lost(Channel old, String why) {
    if (channel != old) {
      return;
    }
    channel = null;
    old.close();
    fail(why);
  }

  /** Answers later, not at once: the loss may be noticed while its request is still being sent. */
  private void fail(String why) {
    Response none = Response.none(why);
    loop.execute(() -> finish(none));
  }

  private void finish(Response answer) {
    Consumer<Response> waiter = waiting;
    waiting = null;
    if (waiter != null) {
      waiter.accept(answer);
    }
  }

  private static String reason(@Nullable Throwable cause) {
    if (cause == null) {
      return "closed";
    }
    return ClientAccess.innermost(cause);
  }

  /** Closes the connection; a request under way ends without an answer. From any thread. */
  @Override
  public void close() {
    loop.execute(
        () -> {
          closed = true;
          if (channel != null) {
            lost(channel, "closed");
          }
        });
  }

  private final class Receiving implements ResponseDecoder.Receiver {
    private final Channel from;

    Receiving(Channel from) {
      this.from = from;
    }

    @Override
    public boolean wantsBody() {
      return keepsBody;
    }

    @Override
    public void answer(int status, @Nullable KeyVersion version, byte[] body, boolean isLast) {
      if (waiting == null) {
        lost(from, node + " sent a response that was not asked for");
        return;
      }
      if (isLast) {
        channel = null;
        from.close();
      }
      finish(new Response(status, version, body, sentNanos, clock.getAsLong(), null));
    }

    @Override
    public void unreadable(String why) {
      lost(from, node + ": " + why);
    }
  }

  private final class LossHandler extends ChannelInboundHandlerAdapter {
    @Override
    public void channelInactive(ChannelHandlerContext context) {
      lost(context.channel(), "connection to " + node + " was closed before the whole answer");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      lost(context.channel(), "connection to " + node + " failed: " + reason(cause));
    }
  }
}
