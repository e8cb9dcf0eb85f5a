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
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.NoParts;
import io.quorate.replication.api.BodyParts;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One connection to the leader: one request at a time. Owned by its loop. */
final class LeaderConnectionHandler extends SimpleChannelInboundHandler<HttpObject> {

  /** Learns how a request ended: one of the two is called, once. */
  interface Receiver {

    /** The leader answered; a long body may still be coming. */
    void answered(Response answer);

    /** There will be no answer. The leader may have carried out the request. */
    void broken(String why);

    /** A longer body is passed on while it comes. */
    default int mostBytesAtOnce() {
      return 64 << 10;
    }
  }

  private static final String EVENTS = Response.EVENTS.toString();

  private static final Pattern KEPT_SECONDS = Pattern.compile("(?i)\\btimeout=([0-9]{1,6})");

  private final String host;

  /** Takes the connection back into its pool. */
  private final Consumer<Channel> release;

  private @Nullable Channel channel;

  /** Null while it is idle, and while a long body is coming. */
  private @Nullable Receiver receiver;

  private HttpMethod asked = HttpMethod.GET;

  /** Null before the answer begins. */
  private @Nullable HttpResponse head;

  /** What has come of a body of which nothing was passed on. */
  private ByteBuf collected = Unpooled.EMPTY_BUFFER;

  /** A long body that is coming; null if there is none. */
  private @Nullable StreamedBody coming;

  /** Until then, the leader keeps the connection open. */
  private long keptUntilNanos = Long.MAX_VALUE;

  /**
   * @param host of the leader, as the field of that name takes it
   */
  LeaderConnectionHandler(String host, Consumer<Channel> release) {
    this.host = host;
    this.release = release;
  }

  String host() {
    return host;
  }

  /** Whether a request may be sent: one that crosses the leader's close is lost. */
  boolean isUsable(long nowNanos) {
    return keptUntilNanos == Long.MAX_VALUE || nowNanos - keptUntilNanos < 0;
  }

  /** Sends a request. The connection must be idle, and be taken from its pool. */
  void send(FullHttpRequest request, Receiver newReceiver) {
    Channel open = channel;
    if (open == null || receiver != null || coming != null) {
      throw new IllegalStateException("not open, or busy");
    }
    receiver = newReceiver;
    asked = request.method();
    open.writeAndFlush(request)
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (!written.isSuccess()) {
                    fail(String.valueOf(written.cause().getMessage()));
                  }
                });
  }

  /** Gives the connection back without having used it. */
  void giveBack() {
    release.accept(end());
  }

  /** Closes the connection; a request under way gets no answer, or half of one. */
  void fail(String why) {
    Receiver waiting = receiver;
    StreamedBody broken = coming;
    if (waiting == null && broken == null) {
      return;
    }
    Channel open = end();
    open.close();
    release.accept(open);
    if (broken != null) {
      broken.breakOff(why);
    } else if (waiting != null) {
      waiting.broken(why);
    }
  }

  /** Forgets the request. */
  private Channel end() {
    receiver = null;
    coming = null;
    head = null;
    collected.release();
    collected = Unpooled.EMPTY_BUFFER;
    Channel open = channel;
    if (open == null) {
      throw new IllegalStateException("a request without a connection");
    }
    return open;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    channel = ctx.channel();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
    if (message.decoderResult().isFailure()) {
      fail("its answer is not valid HTTP");
      return;
    }
    if (message instanceof HttpResponse response
        && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
      head = response;
      collected = ctx.alloc().buffer();
    }
    HttpResponse begun = head;
    if (message instanceof HttpContent content && begun != null) {
      take(ctx, begun, content);
    }
  }

  private void take(ChannelHandlerContext ctx, HttpResponse begun, HttpContent content) {
    boolean last = content instanceof LastHttpContent;
    StreamedBody body = coming;
    if (body != null) {
      body.add(content.content().retain());
    } else {
      collected.writeBytes(content.content());
      boolean events = begun.headers().get(HttpHeaderNames.CONTENT_TYPE, "").equals(EVENTS);
      int mostBytes = receiver == null ? 0 : receiver.mostBytesAtOnce();
      if (!last && (events || collected.readableBytes() > mostBytes)) {
        body = new StreamedBody(ctx.channel(), length(begun), events, this::fail);
        body.add(collected);
        collected = Unpooled.EMPTY_BUFFER;
        coming = body;
        pass(ForwardedHeaders.answer(begun, Unpooled.EMPTY_BUFFER, body));
      }
    }
    if (last) {
      finish(begun, body);
    }
  }

  private void finish(HttpResponse begun, @Nullable StreamedBody body) {
    Response whole =
        body == null ? ForwardedHeaders.answer(begun, collected.retain(), ofHead(begun)) : null;
    Receiver waiting = receiver;
    Channel open = end();
    open.config().setAutoRead(true); // a slow client may have stopped it
    if (HttpUtil.isKeepAlive(begun)) {
      noteKept(begun);
    } else {
      open.close();
    }
    release.accept(open);
    if (body != null) {
      body.end();
    } else if (waiting != null && whole != null) {
      waiting.answered(whole);
    }
  }

  /** The answer to a HEAD tells the length of a body that does not come. */
  private @Nullable BodyParts ofHead(HttpResponse begun) {
    return asked.equals(HttpMethod.HEAD) ? new NoParts(length(begun)) : null;
  }

  private static long length(HttpResponse begun) {
    return HttpUtil.getContentLength(begun, BodyParts.UNKNOWN_LENGTH);
  }

  private void pass(Response begun) {
    Receiver waiting = receiver;
    receiver = null;
    if (waiting != null) {
      waiting.answered(begun);
    }
  }

  private void noteKept(HttpResponse begun) {
    Matcher told = KEPT_SECONDS.matcher(begun.headers().get(HttpHeaderValues.KEEP_ALIVE, ""));
    keptUntilNanos =
        System.nanoTime()
            + (told.find() ? TimeUnit.SECONDS.toNanos(Long.parseLong(told.group(1))) : 0);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    fail("it closed the connection");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    fail(String.valueOf(cause.getMessage()));
    ctx.close();
  }
}
