package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.AsciiBuilder;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the connection limit. An excess connection gets 503 and is closed. If many are already
 * being rejected, it is closed without a response. With TLS enabled, the 503 waits for the client's
 * first request.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure closes the channel
@Sharable
public final class ConnectionLimitHandler extends ChannelInboundHandlerAdapter {

  private static final int MAX_GRACEFUL_REJECTIONS = 64;
  private static final AttributeKey<Boolean> REFUSED =
      AttributeKey.valueOf(ConnectionLimitHandler.class, "refused");

  private final int maxConnections;

  /** How long to wait for the first request; 0 to respond immediately. */
  private final long waitNanos;

  private final ResponseHeadEncoder framing;
  private final HttpCounts counts;

  /**
   * @param waitNanos how long to wait for the first request of a connection beyond the limit; 0 to
   *     respond immediately
   */
  public ConnectionLimitHandler(
      int maxConnections, long waitNanos, ResponseHeadEncoder framing, HttpCounts counts) {
    this.framing = framing;
    this.maxConnections = maxConnections;
    this.waitNanos = waitNanos;
    this.counts = counts;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    int count = counts.connections.incrementAndGet();
    if (count <= maxConnections) {
      ctx.fireChannelActive();
      return;
    }
    counts.refusedConnections.increment();
    ctx.channel().attr(REFUSED).set(true);
    if (count - maxConnections > MAX_GRACEFUL_REJECTIONS) {
      ctx.channel().unsafe().closeForcibly();
      channelInactive(ctx);
    } else if (waitNanos == 0) {
      refuse(ctx);
    } else {
      ctx.executor().schedule(() -> ctx.close(), waitNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void refuse(ChannelHandlerContext ctx) {
    ctx.writeAndFlush(refusal()).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    counts.connections.decrementAndGet();
    ctx.fireChannelInactive();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (ctx.channel().hasAttr(REFUSED)) {
      ReferenceCountUtil.release(message);
      if (waitNanos > 0 && Boolean.TRUE.equals(ctx.channel().attr(REFUSED).getAndSet(false))) {
        refuse(ctx);
      }
    } else {
      ctx.fireChannelRead(message);
    }
  }

  private ByteBuf refusal() {
    Response response =
        Problem.unavailable(maxConnections + " connections are open, which is the limit")
            .toResponse();
    AsciiBuilder head = AsciiBuilder.begin();
    framing.closingHead(head, response);
    return Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(head.toBytes()), response.body());
  }
}
