package io.quorate.http.request;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.PercentEncoding;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code Expect: 100-continue}. A request that would be rejected regardless of its body is
 * rejected before the body is sent. Any other gets 100 Continue.
 */
@Sharable
public final class ExpectContinueHandler extends ChannelInboundHandlerAdapter {

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Exchange exchange && exchange.request().isHttp11()) {
      String expected = exchange.request().headers().get(HttpHeaderNames.EXPECT);
      Response refusal = expected == null ? null : refusal(exchange, expected);
      if (refusal != null) {
        exchange.respond(refusal.closing());
        return;
      }
      if (expected != null && exchange.request().announcesBody()) {
        exchange.sendContinue();
      }
    }
    ctx.fireChannelRead(message);
  }

  private static @Nullable Response refusal(Exchange exchange, String expected) {
    if (!HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)) {
      return exchange.refusal(
          Problem.of(
              ErrorCode.EXPECTATION_FAILED,
              "Expect: " + PercentEncoding.excerpt(expected) + ": it takes 100-continue"));
    }
    return exchange.match().action().earlyRejection(exchange);
  }
}
