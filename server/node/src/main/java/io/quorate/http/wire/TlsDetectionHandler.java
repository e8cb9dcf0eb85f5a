package io.quorate.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorate.access.Credentials;
import io.quorate.access.TlsFailure;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.TurnQueue;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Detects TLS from a connection's first byte and installs an {@link SslHandler}. A handshake begins
 * with the byte 22 (RFC 8446, section 5.1), and a request with a letter or a line break. The
 * handshake has the same timeout as a request head.
 */
public final class TlsDetectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(TlsDetectionHandler.class);

  private static final int HANDSHAKE = 22;

  private static final LogThrottle FAILURES = new LogThrottle(System.nanoTime());

  private final Credentials credentials;
  private final Caller caller;
  private final long handshakeNanos;
  private final HttpCounts counts;
  private final TurnQueue handshakes;

  public TlsDetectionHandler(
      Credentials credentials,
      Caller caller,
      long handshakeNanos,
      HttpCounts counts,
      TurnQueue handshakes) {
    this.credentials = credentials;
    this.caller = caller;
    this.handshakeNanos = handshakeNanos;
    this.counts = counts;
    this.handshakes = handshakes;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!(message instanceof ByteBuf bytes) || !bytes.isReadable()) {
      ctx.fireChannelRead(message);
      return;
    }
    if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
      SslHandler tls = credentials.server(ctx.alloc());
      tls.setHandshakeTimeoutMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(handshakeNanos)));
      ctx.pipeline().addAfter(ctx.name(), null, new TlsEventHandler(tls));
      ctx.pipeline().addAfter(ctx.name(), null, tls);
      ctx.pipeline()
          .addAfter(
              ctx.name(), null, new HandshakePacingHandler(handshakes, tls.handshakeFuture()));
    }
    ctx.fireChannelRead(message);
    ctx.pipeline().remove(this);
  }

  /** Warns at most once a minute, because anyone can make a handshake fail. */
  private static void logFailure(SocketAddress from, Throwable cause) {
    LOG.atLevel(FAILURES.tryAcquire(System.nanoTime()) ? Level.WARN : Level.DEBUG)
        .log("refused a connection from {}: {}", from, TlsFailure.of(cause).getMessage());
  }

  /** Records the handshake result, and translates close_notify into an input shutdown event. */
  private final class TlsEventHandler extends ChannelInboundHandlerAdapter {

    private final SslHandler tls;

    /** Whether the handshake failed. */
    private boolean failed;

    TlsEventHandler(SslHandler tls) {
      this.tls = tls;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      if (event instanceof SslHandshakeCompletionEvent done) {
        counts.handshakes.increment();
        failed = !done.isSuccess();
        if (failed) {
          counts.failedHandshakes.increment();
          logFailure(ctx.channel().remoteAddress(), done.cause());
        } else {
          caller.encrypted(hasPeerCertificate());
        }
      }
      boolean closeNotify = event instanceof SslCloseCompletionEvent;
      ctx.fireUserEventTriggered(closeNotify ? ChannelInputShutdownEvent.INSTANCE : event);
    }

    /** A presented certificate is from a cluster CA, or the handshake would have failed. */
    private boolean hasPeerCertificate() {
      try {
        return tls.engine().getSession().getPeerCertificates().length > 0;
      } catch (SSLPeerUnverifiedException none) {
        return false;
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      if (failed) {
        ctx.close(); // already logged with the handshake result
      } else {
        ctx.fireExceptionCaught(cause);
      }
    }
  }
}
