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
 * Closes a connection so that its last answer arrives: sends all that is written, shuts down its
 * own side, and drops what the client still sends, within limits, before it closes the socket.
 * Closing a socket with unread bytes would reset the connection, and the client would lose the
 * answer.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is seen as the channel closing
public final class LingeringCloseHandler extends ChannelDuplexHandler {

  private static final long LINGER_MILLIS = 2_000;
  private static final long MOST_DROPPED_BYTES = 8 << 20;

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

  /** Closes a connection whose client does not read, and drops what is still to be sent. */
  static void cut(Channel channel) {
    ChannelHandlerContext first = channel.pipeline().context(LingeringCloseHandler.class);
    if (first == null) {
      channel.close();
    } else {
      first.close();
    }
  }

  /**
   * For a body that ends with the connection: until {@link #whole} is called, the connection is
   * reset when it ends, even if this node ends, so that the client does not take a part for the
   * whole body.
   */
  static void resetUnlessWhole(Channel channel) {
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
  }

  /** Notes that the whole body is sent, unless that failed. */
  static void whole(Future<?> sent) {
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
    if (droppedBytes > MOST_DROPPED_BYTES) {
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
