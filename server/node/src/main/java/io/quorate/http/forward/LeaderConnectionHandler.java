package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.Future;
import io.quorate.http.exchange.EmptyBodyParts;
import io.quorate.http.exchange.Response;
import io.quorate.peer.connect.ConnectionFailure;
import io.quorate.replication.api.BodyParts;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the leader, on which requests may be pipelined. The connection returns to its
 * pool when none is in flight. Owned by its event loop.
 */
final class LeaderConnectionHandler extends SimpleChannelInboundHandler<HttpObject> {

  /** Receives the result of a request. Exactly one of the two callbacks is called, once. */
  interface Receiver {

    /** The leader responded. A large body may still be streaming. */
    void onResponse(Response response);

    /** The request failed without a response. The leader may have executed it. */
    void onFailure(String reason);

    /** A larger body comes as {@link Response#parts}. */
    default int maxBufferedBytes() {
      return 64 << 10;
    }

    /** Returns what takes such a body as it arrives; null to stream it at its reader's pace. */
    default @Nullable BufferedBody newLargeBody() {
      return null;
    }
  }

  private record Pending(boolean isHead, Receiver receiver) {}

  /** Takes the responses of a client that has left. */
  private static final Receiver DISCARD =
      new Receiver() {
        @Override
        public void onResponse(Response response) {
          response.release();
        }

        @Override
        public void onFailure(String reason) {}
      };

  /** For a proxy that announces no timeout, such as nginx. Each new connection costs a check. */
  private static final long PROXY_KEEP_ALIVE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int MAX_CHUNK_BYTES = 64 << 10;

  /** A redirect repeats the request's target, which may have three times a client's limit. */
  private static final int MAX_HEADER_BYTES = 32 << 10;

  private static final String EVENTS = Response.EVENTS.toString();

  private static final Pattern KEEP_ALIVE_TIMEOUT = Pattern.compile("(?i)\\btimeout=([0-9]{1,6})");

  private final String host;

  /** Returns the connection to its pool. */
  private final Consumer<Channel> release;

  private final BooleanSupplier poolHasWaiters;

  private @Nullable Channel channel;

  /** The requests whose receivers have not been called, oldest first. */
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  private long lastReadNanos = System.nanoTime();

  /** Null until the response head arrives. */
  private @Nullable HttpResponse head;

  /** The received bytes of the body that are neither in {@link #large} nor being streamed. */
  private ByteBuf buffered = Unpooled.EMPTY_BUFFER;

  /** The large body being received for the oldest pending request, or null. */
  private @Nullable BufferedBody large;

  /** The body being streamed, or null. */
  private @Nullable StreamedBody streaming;

  /** The last Keep-Alive header, and the timeout in it. */
  private String keepAlive = "";

  private long keepAliveNanos;

  /** The leader keeps the connection open until this time. */
  private long keepAliveUntilNanos = Long.MAX_VALUE;

  /**
   * Whether a response had {@link Response#NODE_MARK}. A node of 2.0 marks none, and a later one
   * all.
   */
  private boolean marksResponses;

  /** Closes the connection if the responses of a client that has left take too long; else null. */
  private @Nullable Future<?> discardTimeout;

  /**
   * @param host the value of the Host header
   */
  LeaderConnectionHandler(String host, Consumer<Channel> release, BooleanSupplier poolHasWaiters) {
    this.host = host;
    this.release = release;
    this.poolHasWaiters = poolHasWaiters;
  }

  String host() {
    return host;
  }

  /**
   * Creates the decoder that precedes this handler. It has to know which responses have no body.
   */
  HttpResponseDecoder newDecoder() {
    var config =
        new HttpDecoderConfig().setMaxChunkSize(MAX_CHUNK_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES);
    return new HttpResponseDecoder(config) {
      @Override
      protected boolean isContentAlwaysEmpty(HttpMessage response) {
        return (!pending.isEmpty() && pending.element().isHead())
            || super.isContentAlwaysEmpty(response);
      }
    };
  }

  boolean marksResponses() {
    return marksResponses;
  }

  static String otherServer(HttpResponseStatus status) {
    return "another server responds at its address, with status " + status.code();
  }

  /** Whether the connection can be reused. A request that races with the leader's close is lost. */
  boolean isUsable(long nowNanos) {
    return keepAliveUntilNanos == Long.MAX_VALUE || nowNanos - keepAliveUntilNanos < 0;
  }

  /**
   * Whether a further request may be pipelined. If others wait for a connection, they come first.
   */
  boolean acceptsMore() {
    return channel().isActive() && !poolHasWaiters.getAsBoolean();
  }

  /** How long the leader has sent nothing although this node was reading. */
  long silenceNanos(long nowNanos) {
    if (!channel().config().isAutoRead()) {
      lastReadNanos = nowNanos;
    }
    return nowNanos - lastReadNanos;
  }

  /** Sends a request. The caller has just acquired the connection, or has a request in flight. */
  void send(OutgoingRequest request, Receiver receiver) {
    pending.add(new Pending(request.isHead(), receiver));
    // A failed write reaches exceptionCaught.
    channel().writeAndFlush(request.toBuffer(channel().alloc()), channel().voidPromise());
  }

  /** Returns the connection to its pool unused. */
  void returnToPool() {
    release.accept(reset());
  }

  /**
   * Discards the responses to the requests in flight, and then returns the connection to its pool.
   * A new connection for each client that gives up would slow a busy leader further, so that more
   * clients give up.
   */
  void discardResponses(long timeoutNanos) {
    if (head != null) {
      fail("the client disconnected");
      return;
    }
    for (int left = pending.size(); left > 0; left--) {
      pending.add(new Pending(pending.remove().isHead(), DISCARD));
    }
    discardTimeout =
        channel()
            .eventLoop()
            .schedule(() -> fail("it did not respond in time"), timeoutNanos, TimeUnit.NANOSECONDS);
  }

  private void release(Channel open) {
    if (discardTimeout != null) {
      discardTimeout.cancel(false);
      discardTimeout = null;
    }
    release.accept(open);
  }

  /** Fails the requests in flight, if any, and closes the connection. */
  void fail(String reason) {
    StreamedBody aborted = streaming;
    if (pending.isEmpty() && aborted == null) {
      return;
    }
    List<Pending> failed = List.copyOf(pending);
    pending.clear();
    if (large != null) {
      large.close();
    }
    Channel open = reset();
    open.close();
    release(open);
    if (aborted != null) {
      aborted.abort(reason);
    }
    failed.forEach(request -> request.receiver().onFailure(reason));
  }

  /** Clears the state of the current response. */
  private Channel reset() {
    streaming = null;
    large = null;
    head = null;
    buffered.release();
    buffered = Unpooled.EMPTY_BUFFER;
    return channel();
  }

  private Channel channel() {
    return Objects.requireNonNull(channel, "a request without a connection");
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx.channel();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    lastReadNanos = System.nanoTime();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
    if (pending.isEmpty() && streaming == null) {
      ctx.close(); // the response belongs to no request
      return;
    }
    if (message.decoderResult().isFailure()) {
      fail("its response is not valid HTTP");
      return;
    }
    if (message instanceof HttpResponse response
        && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
      boolean marked = response.headers().contains(ForwardedHeaders.NODE_MARK);
      if (marksResponses && !marked) {
        fail(otherServer(response.status()));
        return;
      }
      marksResponses = marked;
      head = response;
      buffered = ctx.alloc().buffer();
    }
    HttpResponse responseHead = head;
    if (message instanceof HttpContent content && responseHead != null) {
      onContent(ctx, responseHead, content);
    }
  }

  private void onContent(
      ChannelHandlerContext ctx, HttpResponse responseHead, HttpContent content) {
    if (streaming != null) {
      streaming.add(content.content().retain());
    } else {
      buffered.writeBytes(content.content());
    }
    if (content instanceof LastHttpContent) {
      finish(responseHead, streaming);
    } else if (streaming == null) {
      passOnIfLarge(ctx, responseHead);
    }
  }

  private void passOnIfLarge(ChannelHandlerContext ctx, HttpResponse responseHead) {
    Receiver receiver = pending.element().receiver();
    boolean events = responseHead.headers().get(HttpHeaderNames.CONTENT_TYPE, "").equals(EVENTS);
    if (!events && buffered.readableBytes() <= receiver.maxBufferedBytes()) {
      return;
    }
    if (large == null && !events) {
      large = receiver.newLargeBody();
    }
    if (large != null) {
      large.add(buffered);
      buffered.clear();
      return;
    }
    StreamedBody body = new StreamedBody(ctx.channel(), length(responseHead), events, this::fail);
    body.add(buffered);
    buffered = Unpooled.EMPTY_BUFFER;
    streaming = body;
    pending.remove();
    receiver.onResponse(ForwardedHeaders.response(responseHead, Unpooled.EMPTY_BUFFER, body));
  }

  private void finish(HttpResponse responseHead, @Nullable StreamedBody body) {
    Pending request = body == null ? pending.remove() : null;
    Response complete = request == null ? null : completeResponse(request, responseHead);
    Channel open = reset();
    open.config().setAutoRead(true); // backpressure may have turned it off
    if (HttpUtil.isKeepAlive(responseHead)) {
      recordKeepAlive(responseHead);
    } else {
      open.close();
    }
    if (pending.isEmpty()) {
      release(open);
    }
    if (body != null) {
      body.end();
    } else if (request != null && complete != null) {
      request.receiver().onResponse(complete);
    }
  }

  private Response completeResponse(Pending request, HttpResponse responseHead) {
    BufferedBody body = large;
    if (body == null) {
      return ForwardedHeaders.response(
          responseHead, buffered.retain(), headBody(request, responseHead));
    }
    body.add(buffered);
    body.end();
    return ForwardedHeaders.response(responseHead, Unpooled.EMPTY_BUFFER, body);
  }

  /** A HEAD response declares a length but has no body. */
  private static @Nullable BodyParts headBody(Pending request, HttpResponse responseHead) {
    return request.isHead() ? new EmptyBodyParts(length(responseHead)) : null;
  }

  private static long length(HttpResponse responseHead) {
    return HttpUtil.getContentLength(responseHead, BodyParts.UNKNOWN_LENGTH);
  }

  private void recordKeepAlive(HttpResponse responseHead) {
    String announced = responseHead.headers().get(HttpHeaderValues.KEEP_ALIVE, "");
    if (!announced.equals(keepAlive)) {
      Matcher timeout = KEEP_ALIVE_TIMEOUT.matcher(announced);
      keepAlive = announced;
      keepAliveNanos =
          timeout.find() ? TimeUnit.SECONDS.toNanos(Long.parseLong(timeout.group(1))) : 0;
    }
    boolean isProxied = keepAliveNanos == 0 && marksResponses;
    keepAliveUntilNanos = System.nanoTime() + (isProxied ? PROXY_KEEP_ALIVE_NANOS : keepAliveNanos);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    fail("it closed the connection");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(ConnectionFailure.describe(cause));
    ctx.close();
  }
}
