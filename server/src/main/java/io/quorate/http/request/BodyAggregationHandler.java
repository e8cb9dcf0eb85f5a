package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.ReceivedBytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of a request, up to the limit of its route and within the route's budget, and
 * passes the request on once the body is complete. A request that breaks off or cannot be decoded
 * is never passed on. A body that the route does not take is read and dropped.
 */
public final class BodyAggregationHandler extends ChannelInboundHandlerAdapter {

  /** Allocated at first for a body that is declared longer; the array grows as bytes come. */
  private static final int FIRST_BYTES = 16 << 10;

  private static final byte[] EMPTY = {};

  /** The request whose body is being received; null while input is ignored. */
  private @Nullable Exchange current;

  /** Empty where the body is not kept. */
  private byte[] body = EMPTY;

  /** How much of the body has come. */
  private int length;

  /** Where {@link #reservedBytes} were taken from. */
  private @Nullable ReceivedBytes budget;

  /** Invariant: at least the length of {@link #body}; 0 while there is no {@link #current}. */
  private int reservedBytes;

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    try {
      if (message instanceof Exchange exchange) {
        begin(exchange);
      } else if (message instanceof HttpContent part) {
        take(ctx, part);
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
    if (declared <= 0 || grow((int) Math.min(declared, FIRST_BYTES))) {
      current = exchange;
    } else {
      exchange.respond(BodyLimitHandler.overBudget(exchange).closing());
    }
  }

  private void take(ChannelHandlerContext ctx, HttpContent part) {
    Exchange exchange = current;
    if (exchange == null) {
      return;
    }
    current = null;
    Response refusal =
        part.decoderResult().isFailure() ? broken(exchange, part.decoderResult().cause()) : null;
    if (refusal == null) {
      refusal = append(exchange, part.content());
    }
    if (refusal == null && part instanceof LastHttpContent) {
      if (exchange.declaredLength() < 0 || length == exchange.declaredLength()) {
        pass(ctx, exchange);
        return;
      }
      refusal = broken(exchange, null);
    }
    if (refusal == null) {
      current = exchange;
    } else {
      exchange.respond(refusal.closing());
    }
  }

  private void pass(ChannelHandlerContext ctx, Exchange exchange) {
    exchange.stopAwaiting();
    if (budget != null) {
      exchange.body(length == body.length ? body : Arrays.copyOf(body, length));
    }
    ctx.fireChannelRead(exchange);
  }

  private static Response broken(Exchange exchange, @Nullable Throwable cause) {
    return exchange.refusal(
        BrokenRequest.problem(cause, "the body is not framed as RFC 9112 requires"));
  }

  /** Appends these bytes; returns the refusal if they cannot be taken, otherwise null. */
  private @Nullable Response append(Exchange exchange, ByteBuf bytes) {
    int more = bytes.readableBytes();
    int limit = exchange.match().maxBodyBytes();
    if (more > limit - length) {
      return BodyLimitHandler.refusal(exchange);
    }
    if (budget != null && length + more > body.length) {
      long declared = exchange.declaredLength();
      long most = declared < 0 ? limit : declared;
      long grown = Math.max(length + more, 2L * body.length);
      if (!grow((int) (grown > most / 2 ? most : grown))) {
        return BodyLimitHandler.overBudget(exchange);
      }
    }
    if (budget != null) {
      bytes.readBytes(body, length, more);
    }
    length += more;
    return null;
  }

  /** Makes room for this many bytes; false if the budget has none. A body not kept needs none. */
  private boolean grow(int bytes) {
    ReceivedBytes from = budget;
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
    ReceivedBytes from = budget;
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
