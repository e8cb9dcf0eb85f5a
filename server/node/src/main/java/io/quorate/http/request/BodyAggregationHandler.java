package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Response;
import io.quorate.memory.MemoryAccount;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates a request body, within the route's size limit and memory budget, and passes the
 * request on once the body is complete. A truncated or malformed request is never passed on. A body
 * that the route does not use is read and discarded.
 */
public final class BodyAggregationHandler extends ChannelInboundHandlerAdapter {

  /** Initial allocation for a body that is declared larger. The buffer grows as bytes arrive. */
  private static final int INITIAL_BYTES = 16 << 10;

  /**
   * A peer's body up to this size, which fits any batch of ordinary values, is kept in a pooled
   * buffer. It is decoded at once, so a new array for each would only evict the CPU's caches.
   */
  private static final int MAX_POOLED_BYTES = 2 << 20;

  /** The request whose body is being received; null while input is ignored. */
  private @Nullable Exchange current;

  /** Empty if the body is discarded. */
  private ByteBuf body = Unpooled.EMPTY_BUFFER;

  /** Body bytes received so far. */
  private int length;

  /** The budget that {@link #reservedBytes} is charged to. */
  private @Nullable MemoryAccount budget;

  /** The connection that retains the {@link #reservedBytes}. */
  private @Nullable ConnectionActivity connection;

  /** Invariant: at least the capacity of {@link #body}; 0 while there is no {@link #current}. */
  private int reservedBytes;

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    try {
      if (message instanceof Exchange exchange) {
        begin(ctx, exchange);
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

  private void begin(ChannelHandlerContext ctx, Exchange exchange) {
    drop();
    length = 0;
    budget = exchange.match().budget();
    connection = exchange.traffic();
    if (exchange.match().permission() == Permission.NODE) {
      connection.markUsedByLeader(); // before its body, so that it is not closed for lack of memory
    }
    long declared = exchange.request().declaredLength();
    if (budget != null && declared != 0) {
      boolean pooled =
          exchange.request().isPeerRequest() && declared > 0 && declared <= MAX_POOLED_BYTES;
      body = pooled ? ctx.alloc().directBuffer(0) : Unpooled.buffer(0);
    }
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
      if (exchange.request().declaredLength() < 0
          || length == exchange.request().declaredLength()) {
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
    if (body.isDirect() && body.isReadable()) {
      exchange.lendBody(body);
    } else if (budget != null) {
      exchange.body(ByteBufUtil.getBytes(body, 0, length, false));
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
    if (budget != null && length + more > body.capacity()) {
      long declared = exchange.request().declaredLength();
      long maxBytes = declared < 0 ? limit : declared;
      long grown = body.isDirect() ? maxBytes : Math.max(length + more, 2L * body.capacity());
      if (!grow((int) (grown > maxBytes / 2 ? maxBytes : grown))) {
        return BodyLimitHandler.overBudget(exchange);
      }
    }
    if (budget != null && more > 0) {
      body.writeBytes(bytes);
    }
    length += more;
    return null;
  }

  /**
   * Grows the buffer to this size; false if the budget is exhausted. A discarded body needs no
   * buffer.
   */
  private boolean grow(int bytes) {
    MemoryAccount from = budget;
    if (from == null) {
      return true;
    }
    if (!from.reserve(bytes - reservedBytes)) {
      return false;
    }
    setReserved(bytes);
    body.capacity(bytes);
    return true;
  }

  private void drop() {
    current = null;
    body.release();
    body = Unpooled.EMPTY_BUFFER;
    MemoryAccount from = budget;
    if (from != null) {
      from.release(reservedBytes);
    }
    setReserved(0);
  }

  private void setReserved(int bytes) {
    if (connection != null && bytes != reservedBytes) {
      connection.addRetained(bytes - reservedBytes);
    }
    reservedBytes = bytes;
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
