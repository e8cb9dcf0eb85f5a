package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.http.exchange.TurnQueue;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Passes each read of a TLS handshake on when the {@link TurnQueue} has time for it. Any read may
 * be the one that needs a signature, because the server may request another hello. Removes itself
 * when the handshake has ended.
 */
final class HandshakePacingHandler extends ChannelInboundHandlerAdapter {
  private final TurnQueue queue;
  private final Future<?> handshake;

  /** Invariant: not empty exactly while this connection is in the queue. */
  private final Queue<Object> reads = new ArrayDeque<>(1);

  /** Such as the end of the input, which must not overtake the reads. */
  private final Queue<Object> events = new ArrayDeque<>(1);

  private int steps;

  /** This connection's place in the queue; null unless it is paused. */
  private TurnQueue.@Nullable Step waiting;

  HandshakePacingHandler(TurnQueue queue, Future<?> handshake) {
    this.queue = queue;
    this.handshake = handshake;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    reads.add(message);
    if (isPaused()) {
      return;
    }
    TurnQueue.Step step = queue.submit(steps++, () -> passOn(ctx));
    if (!reads.isEmpty()) {
      waiting = step;
      ctx.channel().config().setAutoRead(false);
    }
  }

  private boolean isPaused() {
    return waiting != null;
  }

  private void passOn(ChannelHandlerContext ctx) {
    boolean waited = isPaused();
    if (waited && isFutile()) {
      releaseReads();
    }
    waiting = null;
    if (waited) {
      ctx.channel().config().setAutoRead(true);
    }
    while (!reads.isEmpty()) {
      ctx.fireChannelRead(reads.remove());
    }
    if (waited) {
      ctx.fireChannelReadComplete();
    }
    while (!events.isEmpty()) {
      ctx.fireUserEventTriggered(events.remove());
    }
    if (handshake.isDone() && !ctx.isRemoved()) {
      ctx.pipeline().remove(this);
    }
  }

  /** Whether the handshake has timed out, or the client has left before the server's hello. */
  private boolean isFutile() {
    return handshake.cause() != null
        || (steps == 1 && events.contains(ChannelInputShutdownEvent.INSTANCE));
  }

  /** Held back while paused, or the TLS handler would request more input. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (!isPaused()) {
      ctx.fireChannelReadComplete();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (isPaused()) {
      events.add(event);
    } else {
      ctx.fireUserEventTriggered(event);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (waiting != null) {
      waiting.cancel();
    }
    releaseReads();
  }

  private void releaseReads() {
    reads.forEach(ReferenceCountUtil::release);
    reads.clear();
  }
}
