package io.quorate.replication.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.replication.api.NodeServices;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** One connection to a follower: one request at a time. Owned by the leader's loop. */
final class LinkConnectionHandler extends ChannelInboundHandlerAdapter {

  /** A request and its outcome: {@link #onResponse} or {@link #failed}, once. */
  interface Exchange {

    /** How long to wait for the response. */
    long timeoutNanos();

    /** The bytes of the request were handed to the socket. */
    default void sent() {}

    /**
     * The follower responded.
     *
     * @param response its body is valid during the call
     */
    void onResponse(LinkResponse response);

    void failed(Throwable cause);
  }

  private final LinkPool pool;
  private final RequestHeads heads;
  private @Nullable Channel channel;
  private @Nullable Exchange exchange;
  private long busySinceNanos;

  LinkConnectionHandler(LinkPool pool, RequestHeads heads) {
    this.pool = pool;
    this.heads = heads;
  }

  /** Sends the request; the body is released. The connection must be open and idle. */
  void send(String path, ByteBuf body, Exchange newExchange, long nowNanos) {
    Channel open = channel;
    if (open == null || exchange != null) {
      throw new IllegalStateException("not open, or busy");
    }
    boolean copied = RequestHeads.isCopied(body);
    ByteBuf head;
    try {
      head = heads.write(open.alloc(), path, body);
    } catch (RuntimeException | OutOfMemoryError noBuffer) {
      body.release();
      fail(noBuffer);
      throw noBuffer;
    }
    exchange = newExchange;
    busySinceNanos = nowNanos;
    if (!copied) {
      open.write(head, open.voidPromise());
    }
    open.writeAndFlush(copied ? head : body)
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (written.isSuccess()) {
                    newExchange.sent();
                  } else {
                    fail(written.cause());
                  }
                });
  }

  boolean isOverdue(long nowNanos) {
    return exchange != null && nowNanos - busySinceNanos > exchange.timeoutNanos();
  }

  /** Fails the exchange in flight and closes the connection. */
  void fail(Throwable cause) {
    Exchange failed = exchange;
    exchange = null;
    close();
    if (failed != null) {
      failed.failed(cause);
    }
  }

  private void close() {
    pool.forget(this);
    Channel open = channel;
    if (open != null) {
      open.close();
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof LinkResponse received) {
      onResponse(received);
      return;
    }
    FullHttpResponse response = (FullHttpResponse) message;
    if (response.decoderResult().isFailure()) {
      response.release();
      fail(new IllegalStateException("the response is not valid HTTP"));
      return;
    }
    onResponse(
        new LinkResponse(
            response.status().code(),
            response.content(),
            HttpUtil.isKeepAlive(response),
            response.headers().get(ClusterHeader.NAME)));
  }

  private void onResponse(LinkResponse received) {
    try {
      Exchange current = exchange;
      if (current == null) {
        fail(new IllegalStateException("received a response without a request"));
        return;
      }
      exchange = null;
      if (received.keepAlive()) {
        pool.release(this);
      } else {
        close();
      }
      if (received.status() == NodeServices.MISDIRECTED) {
        current.failed(new ForeignNodeException(received.body().toString(StandardCharsets.UTF_8)));
      } else {
        current.onResponse(received);
      }
    } finally {
      received.body().release();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(new IllegalStateException("the follower closed the connection"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail(cause);
  }
}
