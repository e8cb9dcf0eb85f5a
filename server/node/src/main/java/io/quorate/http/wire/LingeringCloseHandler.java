package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements a lingering close: flushes, shuts down the output, and discards input for a limited
 * time and size before closing the socket. Closing a socket with unread input would reset the
 * connection, and the client would lose the last response.
 */
public final class LingeringCloseHandler extends ChannelDuplexHandler {

  private static final long LINGER_MILLIS = 2_000;
  private static final long MAX_DROPPED_BYTES = 8 << 20;

  private @Nullable ChannelPromise closing;
  private long droppedBytes;

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    if (closing != null) {
      ctx.channel().closeFuture().addListener(closed -> promise.trySuccess());
      return;
    }
    closing = promise;
    ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener((ChannelFuture sent) -> linger(ctx, sent));
  }

  /** Closes a stalled connection immediately and discards its unsent data. */
  static void abort(Channel channel) {
    ChannelHandlerContext first = channel.pipeline().context(LingeringCloseHandler.class);
    if (first == null) {
      channel.close();
    } else {
      first.close();
    }
  }

  /**
   * For a body delimited by closing the connection: until {@link #bodyComplete} is called, any
   * close is a reset, even if this process dies, so that the client cannot mistake a truncated body
   * for a complete one.
   */
  static void resetUnlessComplete(Channel channel) {
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
  }

  /** Restores the normal close if the body was sent completely. */
  static void bodyComplete(Future<?> sent) {
    if (sent.isSuccess()) {
      ((ChannelFuture) sent).channel().config().setOption(ChannelOption.SO_LINGER, -1);
    }
  }

  private static boolean isToBeReset(Channel channel) {
    Integer linger = channel.config().getOption(ChannelOption.SO_LINGER);
    return linger != null && linger == 0;
  }

  private void linger(ChannelHandlerContext ctx, ChannelFuture sent) {
    if (sent.isSuccess()
        && !isToBeReset(ctx.channel())
        && ctx.channel() instanceof DuplexChannel channel
        && !channel.isInputShutdown()) {
      channel.shutdownOutput();
      channel.config().setAutoRead(true);
      ctx.executor().schedule(() -> closeNow(ctx), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      closeNow(ctx);
    }
  }

  private void closeNow(ChannelHandlerContext ctx) {
    ChannelPromise promise = closing;
    if (promise != null && ctx.channel().isOpen()) {
      ctx.close(promise.isDone() ? ctx.newPromise() : promise);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (closing == null) {
      ctx.fireChannelRead(message);
      return;
    }
    droppedBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    ReferenceCountUtil.release(message);
    if (droppedBytes > MAX_DROPPED_BYTES) {
      closeNow(ctx);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (closing != null && event instanceof ChannelInputShutdownEvent) {
      closeNow(ctx);
    } else {
      ctx.fireUserEventTriggered(event);
    }
  }
}
