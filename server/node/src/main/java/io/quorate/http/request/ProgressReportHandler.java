package io.quorate.http.request;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.peer.format.Formats;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells another node that its large request is still arriving, by a 100 Continue from time to time,
 * if the request has {@link Formats#PROGRESS}. A body that arrives quickly causes none.
 */
public final class ProgressReportHandler extends ChannelInboundHandlerAdapter {

  /** Half of the shortest link timeout. */
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final HttpCounts counts;

  /** The request whose body is being received; null if there is none. */
  private @Nullable Exchange current;

  private long reportedNanos;

  public ProgressReportHandler(HttpCounts counts) {
    this.counts = counts;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Exchange exchange) {
      current = exchange;
      reportedNanos = System.nanoTime();
    } else if (message instanceof LastHttpContent) {
      current = null;
    } else if (message instanceof HttpContent part && current != null) {
      onPart(current, part.content().readableBytes());
    }
    ctx.fireChannelRead(message);
  }

  private void onPart(Exchange exchange, int bytes) {
    if (exchange.request().isPeerRequest()) {
      counts.transferBytes.add(bytes);
    }
    long now = System.nanoTime();
    if (now - reportedNanos < INTERVAL_NANOS) {
      return;
    }
    reportedNanos = now;
    exchange.match().action().onBodyProgress();
    if (exchange.request().isHttp11()
        && exchange
            .request()
            .headers()
            .containsValue(HttpHeaderNames.CONNECTION, Formats.PROGRESS, true)) {

      exchange.sendContinue();
    }
  }
}
