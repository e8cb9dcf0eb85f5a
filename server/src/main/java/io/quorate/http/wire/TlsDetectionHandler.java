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
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out by the first byte of a connection whether its client speaks TLS, and decrypts it then:
 * a handshake begins with the byte 22 (RFC 8446, section 5.1), and a request with a letter or a
 * line end. The handshake may take as long as the head of a request.
 */
public final class TlsDetectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(TlsDetectionHandler.class);

  private static final int HANDSHAKE = 22;

  private static final long TELL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final AtomicLong LAST_TOLD_NANOS =
      new AtomicLong(System.nanoTime() - 2 * TELL_NANOS);

  private final Credentials credentials;
  private final Caller caller;
  private final long handshakeNanos;
  private final HttpCounts counts;

  public TlsDetectionHandler(
      Credentials credentials, Caller caller, long handshakeNanos, HttpCounts counts) {
    this.credentials = credentials;
    this.caller = caller;
    this.handshakeNanos = handshakeNanos;
    this.counts = counts;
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
      ctx.pipeline().addAfter(ctx.name(), null, new Ends(tls));
      ctx.pipeline().addAfter(ctx.name(), null, tls);
    }
    ctx.fireChannelRead(message);
    ctx.pipeline().remove(this);
  }

  /** Once a minute at most: anybody can make a handshake fail. */
  private static void tellFailure(SocketAddress from, Throwable cause) {
    long now = System.nanoTime();
    long last = LAST_TOLD_NANOS.get();
    if (now - last > TELL_NANOS && LAST_TOLD_NANOS.compareAndSet(last, now)) {
      LOG.warn("refused a connection from {}: {}", from, TlsFailure.of(cause).getMessage());
    }
  }

  /** Notes how the handshake ended, and tells the next handlers when the client sends no more. */
  private final class Ends extends ChannelInboundHandlerAdapter {

    private final SslHandler tls;

    /** Whether the connection is not encrypted, and so fails. */
    private boolean failed;

    Ends(SslHandler tls) {
      this.tls = tls;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      if (event instanceof SslHandshakeCompletionEvent done) {
        counts.handshakes.increment();
        failed = !done.isSuccess();
        if (failed) {
          counts.failedHandshakes.increment();
          tellFailure(ctx.channel().remoteAddress(), done.cause());
        } else {
          caller.encrypted(hasShownCertificate());
        }
      }
      boolean ends = event instanceof SslCloseCompletionEvent;
      ctx.fireUserEventTriggered(ends ? ChannelInputShutdownEvent.INSTANCE : event);
    }

    /** One that was shown was issued by a CA of the nodes, or the handshake had failed. */
    private boolean hasShownCertificate() {
      try {
        return tls.engine().getSession().getPeerCertificates().length > 0;
      } catch (SSLPeerUnverifiedException none) {
        return false;
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      if (failed) {
        ctx.close(); // the cause was told with the end of the handshake
      } else {
        ctx.fireExceptionCaught(cause);
      }
    }
  }
}
