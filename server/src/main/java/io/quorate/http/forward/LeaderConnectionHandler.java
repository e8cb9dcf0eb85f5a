package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.http.exchange.EmptyBodyParts;
import io.quorate.http.exchange.Response;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.ConnectionFailure;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One connection to the leader, with at most one request in flight. Owned by its event loop. */
final class LeaderConnectionHandler extends SimpleChannelInboundHandler<HttpObject> {

  /** Receives the result of a request. Exactly one of the two callbacks is called, once. */
  interface Receiver {

    /** The leader responded. A large body may still be streaming. */
    void onResponse(Response response);

    /** The request failed without a response. The leader may have executed it. */
    void onFailure(String reason);

    /** Larger bodies are streamed instead of buffered. */
    default int maxBufferedBytes() {
      return 64 << 10;
    }
  }

  private static final String EVENTS = Response.EVENTS.toString();

  private static final Pattern KEEP_ALIVE_TIMEOUT = Pattern.compile("(?i)\\btimeout=([0-9]{1,6})");

  private final String host;

  /** Returns the connection to its pool. */
  private final Consumer<Channel> release;

  private @Nullable Channel channel;

  /** Null while the connection is idle or a body is streaming. */
  private @Nullable Receiver receiver;

  private HttpMethod method = HttpMethod.GET;

  /** Null until the response head arrives. */
  private @Nullable HttpResponse head;

  /** The body received so far, unless it is being streamed. */
  private ByteBuf buffered = Unpooled.EMPTY_BUFFER;

  /** The body being streamed, or null. */
  private @Nullable StreamedBody streaming;

  /** The leader keeps the connection open until this time. */
  private long keepAliveUntilNanos = Long.MAX_VALUE;

  /**
   * @param host the value of the Host header
   */
  LeaderConnectionHandler(String host, Consumer<Channel> release) {
    this.host = host;
    this.release = release;
  }

  String host() {
    return host;
  }

  /** Whether the connection can be reused. A request that races with the leader's close is lost. */
  boolean isUsable(long nowNanos) {
    return keepAliveUntilNanos == Long.MAX_VALUE || nowNanos - keepAliveUntilNanos < 0;
  }

  /** Sends a request. The connection must be idle and acquired from its pool. */
  void send(FullHttpRequest request, Receiver newReceiver) {
    Channel open = channel;
    if (open == null || receiver != null || streaming != null) {
      throw new IllegalStateException("the connection is closed or busy");
    }
    receiver = newReceiver;
    method = request.method();
    open.writeAndFlush(request)
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (!written.isSuccess()) {
                    fail(ConnectionFailure.describe(written.cause()));
                  }
                });
  }

  /** Returns the connection to its pool unused. */
  void returnToPool() {
    release.accept(reset());
  }

  /** Fails the request in flight, if any, and closes the connection. */
  void fail(String reason) {
    Receiver waiting = receiver;
    StreamedBody aborted = streaming;
    if (waiting == null && aborted == null) {
      return;
    }
    Channel open = reset();
    open.close();
    release.accept(open);
    if (aborted != null) {
      aborted.abort(reason);
    } else if (waiting != null) {
      waiting.onFailure(reason);
    }
  }

  /** Clears the state of the current request. */
  private Channel reset() {
    receiver = null;
    streaming = null;
    head = null;
    buffered.release();
    buffered = Unpooled.EMPTY_BUFFER;
    return Objects.requireNonNull(channel, "a request without a connection");
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx.channel();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
    if (message.decoderResult().isFailure()) {
      fail("its response is not valid HTTP");
      return;
    }
    if (message instanceof HttpResponse response
        && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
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
    boolean last = content instanceof LastHttpContent;
    StreamedBody body = streaming;
    if (body != null) {
      body.add(content.content().retain());
    } else {
      buffered.writeBytes(content.content());
      boolean events = responseHead.headers().get(HttpHeaderNames.CONTENT_TYPE, "").equals(EVENTS);
      int maxBytes = receiver == null ? 0 : receiver.maxBufferedBytes();
      if (!last && (events || buffered.readableBytes() > maxBytes)) {
        body = new StreamedBody(ctx.channel(), length(responseHead), events, this::fail);
        body.add(buffered);
        buffered = Unpooled.EMPTY_BUFFER;
        streaming = body;
        deliver(ForwardedHeaders.response(responseHead, Unpooled.EMPTY_BUFFER, body));
      }
    }
    if (last) {
      finish(responseHead, body);
    }
  }

  private void finish(HttpResponse responseHead, @Nullable StreamedBody body) {
    Response complete =
        body == null
            ? ForwardedHeaders.response(responseHead, buffered.retain(), headBody(responseHead))
            : null;
    Receiver waiting = receiver;
    Channel open = reset();
    open.config().setAutoRead(true); // backpressure may have turned it off
    if (HttpUtil.isKeepAlive(responseHead)) {
      recordKeepAlive(responseHead);
    } else {
      open.close();
    }
    release.accept(open);
    if (body != null) {
      body.end();
    } else if (waiting != null && complete != null) {
      waiting.onResponse(complete);
    }
  }

  /** A HEAD response declares a length but has no body. */
  private @Nullable BodyParts headBody(HttpResponse responseHead) {
    return method.equals(HttpMethod.HEAD) ? new EmptyBodyParts(length(responseHead)) : null;
  }

  private static long length(HttpResponse responseHead) {
    return HttpUtil.getContentLength(responseHead, BodyParts.UNKNOWN_LENGTH);
  }

  private void deliver(Response responseHead) {
    Receiver waiting = receiver;
    receiver = null;
    if (waiting != null) {
      waiting.onResponse(responseHead);
    }
  }

  private void recordKeepAlive(HttpResponse responseHead) {
    Matcher timeout =
        KEEP_ALIVE_TIMEOUT.matcher(responseHead.headers().get(HttpHeaderValues.KEEP_ALIVE, ""));
    keepAliveUntilNanos =
        System.nanoTime()
            + (timeout.find() ? TimeUnit.SECONDS.toNanos(Long.parseLong(timeout.group(1))) : 0);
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
