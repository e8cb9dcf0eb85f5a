package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.http.exchange.BodyBudget;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates a request body, within the route's size limit and memory budget, and passes the
 * request on once the body is complete. A truncated or malformed request is never passed on. A body
 * that the route does not use is read and discarded.
 */
public final class BodyAggregationHandler extends ChannelInboundHandlerAdapter {

  /** Initial allocation for a body that is declared larger. The array grows as bytes arrive. */
  private static final int INITIAL_BYTES = 16 << 10;

  private static final byte[] EMPTY = {};

  /** The request whose body is being received; null while input is ignored. */
  private @Nullable Exchange current;

  /** Empty if the body is discarded. */
  private byte[] body = EMPTY;

  /** Body bytes received so far. */
  private int length;

  /** The budget that {@link #reservedBytes} is charged to. */
  private @Nullable BodyBudget budget;

  /** Invariant: at least the length of {@link #body}; 0 while there is no {@link #current}. */
  private int reservedBytes;

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    try {
      if (message instanceof Exchange exchange) {
        begin(exchange);
      } else if (message instanceof HttpContent part) {
        onContent(ctx, part);
      } else {
        ctx.fireChannelRead(message);
      }
    } finally {
      if (message instanceof HttpContent part) {
        part.release();
      }
      if (current == null) {
        drop();
      }
    }
  }

  private void begin(Exchange exchange) {
    drop();
    length = 0;
    budget = exchange.match().budget();
    long declared = exchange.declaredLength();
    if (declared <= 0 || grow((int) Math.min(declared, INITIAL_BYTES))) {
      current = exchange;
    } else {
      exchange.respond(BodyLimitHandler.overBudget(exchange).closing());
    }
  }

  private void onContent(ChannelHandlerContext ctx, HttpContent part) {
    Exchange exchange = current;
    if (exchange == null) {
      return;
    }
    current = null;
    Response refusal =
        part.decoderResult().isFailure() ? malformed(exchange, part.decoderResult().cause()) : null;
    if (refusal == null) {
      refusal = append(exchange, part.content());
    }
    if (refusal == null && part instanceof LastHttpContent) {
      if (exchange.declaredLength() < 0 || length == exchange.declaredLength()) {
        fireComplete(ctx, exchange);
        return;
      }
      refusal = malformed(exchange, null);
    }
    if (refusal == null) {
      current = exchange;
    } else {
      exchange.respond(refusal.closing());
    }
  }

  private void fireComplete(ChannelHandlerContext ctx, Exchange exchange) {
    exchange.stopAwaiting();
    if (budget != null) {
      exchange.body(length == body.length ? body : Arrays.copyOf(body, length));
    }
    ctx.fireChannelRead(exchange);
  }

  private static Response malformed(Exchange exchange, @Nullable Throwable cause) {
    return exchange.refusal(
        InvalidRequestException.problem(cause, "the body is not framed as RFC 9112 requires"));
  }

  /** Appends these bytes. Returns the rejection if they exceed a limit, otherwise null. */
  private @Nullable Response append(Exchange exchange, ByteBuf bytes) {
    int more = bytes.readableBytes();
    int limit = exchange.match().maxBodyBytes();
    if (more > limit - length) {
      return BodyLimitHandler.refusal(exchange);
    }
    if (budget != null && length + more > body.length) {
      long declared = exchange.declaredLength();
      long maxBytes = declared < 0 ? limit : declared;
      long grown = Math.max(length + more, 2L * body.length);
      if (!grow((int) (grown > maxBytes / 2 ? maxBytes : grown))) {
        return BodyLimitHandler.overBudget(exchange);
      }
    }
    if (budget != null) {
      bytes.readBytes(body, length, more);
    }
    length += more;
    return null;
  }

  /**
   * Grows the buffer to this size; false if the budget is exhausted. A discarded body needs no
   * buffer.
   */
  private boolean grow(int bytes) {
    BodyBudget from = budget;
    if (from == null) {
      return true;
    }
    if (!from.reserve(bytes - reservedBytes)) {
      return false;
    }
    reservedBytes = bytes;
    body = Arrays.copyOf(body, bytes);
    return true;
  }

  private void drop() {
    current = null;
    body = EMPTY;
    BodyBudget from = budget;
    if (from != null) {
      from.release(reservedBytes);
    }
    reservedBytes = 0;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      drop();
    }
    ctx.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    drop();
    ctx.fireChannelInactive();
  }
}
