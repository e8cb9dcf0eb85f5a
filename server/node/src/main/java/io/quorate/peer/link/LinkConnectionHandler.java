package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpUtil;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.process.Fatal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a follower. Requests are pipelined, and those sent before the connection is
 * open wait for it. A request times out only for lack of progress, which the receiver has to
 * report: a socket or a relay takes megabytes long before they arrive. Owned by the leader's loop.
 */
final class LinkConnectionHandler extends ChannelInboundHandlerAdapter {

  /**
   * The time per byte, at 16 KiB/s, that a request gets until the follower reports progress. A node
   * behind a proxy never does.
   */
  private static final long UNREPORTED_NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / (16 << 10);

  /** A transfer may stall for this many timeouts, since TCP backs off on a lossy link. */
  private static final int STALL_TIMEOUTS = 3;

  /**
   * A request may wait this many timeouts while a transfer on another connection fills the link.
   */
  private static final int CONGESTED_TIMEOUTS = 15;

  /** A request and its outcome: {@link #onResponse} or {@link #failed}, once. */
  interface Exchange {

    /** How long to wait for the response. */
    long timeoutNanos();

    /** The connection is open, and the request is about to be written. */
    default void sending() {}

    /** The bytes of the request were handed to the socket. */
    default void sent() {}

    /** A part of a large request or response has arrived. */
    default void onProgress(long nowNanos) {}

    /**
     * The follower responded.
     *
     * @param response its body is valid during the call
     */
    void onResponse(LinkResponse response);

    void failed(Throwable cause);
  }

  private record Request(String path, ByteBuf body, int bodyBytes, Exchange exchange) {}

  private final LinkPool pool;
  private final RequestHeads heads;

  /** The requests that wait for the connection to open. Their bodies are not released yet. */
  private final ArrayDeque<Request> unsent = new ArrayDeque<>();

  /** The requests that await a response, oldest first. Bounded by the {@link SendWindow}. */
  private final ArrayDeque<Request> inFlight = new ArrayDeque<>();

  private @Nullable Channel channel;

  /** When the oldest request in flight became the oldest, or last made progress. */
  private long progressNanos;

  /** Whether the oldest request in flight has made any progress. */
  private boolean progressed;

  LinkConnectionHandler(LinkPool pool, RequestHeads heads) {
    this.pool = pool;
    this.heads = heads;
  }

  /** Sends the request after all earlier ones; the body is released. */
  void send(String path, ByteBuf body, Exchange exchange) {
    unsent.add(new Request(path, body, body.readableBytes(), exchange));
    writeUnsent();
  }

  /** The handler is added once the connection is open, after any TLS handshake. */
  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
    writeUnsent();
  }

  private void writeUnsent() {
    while (channel != null && !unsent.isEmpty()) {
      write(channel, unsent.remove());
    }
  }

  private void write(Channel open, Request request) {
    if (inFlight.isEmpty()) {
      progressNanos = System.nanoTime();
    }
    inFlight.add(request);
    ByteBuf body = request.body();
    boolean copied = RequestHeads.isCopied(body);
    ByteBuf head;
    try {
      head = heads.write(open.alloc(), request.path(), body);
    } catch (RuntimeException | OutOfMemoryError noBuffer) {
      Fatal.check(noBuffer);
      body.release();
      fail(noBuffer);
      return;
    }
    request.exchange().sending();
    if (!copied) {
      open.write(head, open.voidPromise());
    }
    open.writeAndFlush(copied ? head : body)
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (written.isSuccess()) {
                    request.exchange().sent();
                  } else {
                    fail(written.cause());
                  }
                });
  }

  boolean isBusy() {
    return !inFlight.isEmpty() || !unsent.isEmpty();
  }

  /**
   * Whether the oldest request has made no progress for too long.
   *
   * @param transferNanos when a transfer last made progress on any connection to this follower
   */
  boolean isOverdue(long transferNanos, long nowNanos) {
    Request oldest = inFlight.peek();
    if (oldest == null) {
      return false;
    }
    long timeoutNanos = oldest.exchange().timeoutNanos();
    long allowedNanos =
        progressed
            ? STALL_TIMEOUTS * timeoutNanos
            : timeoutNanos + oldest.bodyBytes() * UNREPORTED_NANOS_PER_BYTE;
    if (nowNanos - transferNanos <= timeoutNanos) {
      allowedNanos = Math.max(allowedNanos, CONGESTED_TIMEOUTS * timeoutNanos);
    }
    return nowNanos - progressNanos > allowedNanos;
  }

  /** Does not count the time for which this process was paused. */
  void onPaused(long pausedNanos, long nowNanos) {
    progressNanos += Math.min(pausedNanos, nowNanos - progressNanos);
  }

  /** Closes the connection and fails all its requests. */
  void fail(Throwable cause) {
    List<Request> failed = new ArrayList<>(inFlight);
    failed.addAll(unsent);
    unsent.forEach(request -> request.body().release());
    unsent.clear();
    inFlight.clear();
    pool.forget(this);
    if (channel != null) {
      channel.close();
    }
    failed.forEach(request -> request.exchange().failed(cause));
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
            response.headers().get(ClusterHeader.NAME),
            response.headers().contains(HttpHeaderNames.SERVER)
                || response.headers().contains(HttpHeaderNames.VIA)));
  }

  /** Only the response to a pull is large. Each read of a part of it is progress. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    Request oldest = inFlight.peek();
    if (oldest != null && oldest.path().equals(ReplicationFormat.PULL)) {
      onProgress(oldest);
    }
  }

  private void onProgress(Request oldest) {
    progressed = true;
    progressNanos = System.nanoTime();
    pool.onTransferProgress(progressNanos);
    oldest.exchange().onProgress(progressNanos);
  }

  private void onResponse(LinkResponse received) {
    try {
      Request oldest = inFlight.peek();
      if (oldest == null) {
        fail(new IllegalStateException("received a response without a request"));
        return;
      }
      if (received.status() < 200) {
        onProgress(oldest);
        return;
      }
      Exchange current = inFlight.remove().exchange();
      progressed = false;
      if (!inFlight.isEmpty()) {
        progressNanos = System.nanoTime();
      }
      if (!received.keepAlive()) {
        pool.forget(this);
      }
      if (received.status() == ReplicationResponse.MISDIRECTED) {
        current.failed(new ForeignNodeException(received.body().toString(StandardCharsets.UTF_8)));
      } else {
        current.onResponse(received);
      }
      if (!received.keepAlive()) {
        fail(new IllegalStateException("the follower closed the connection"));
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
