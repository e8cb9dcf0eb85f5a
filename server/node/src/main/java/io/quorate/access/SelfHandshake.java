package io.quorate.access;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.quorate.client.http.Transport;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** A TLS handshake of a node with itself, in memory. */
final class SelfHandshake {
  /** More than any version of TLS needs. */
  private static final int MAX_FLIGHTS = 8;

  private SelfHandshake() {}

  /**
   * Why the handshake fails; null if it succeeds.
   *
   * @param host the name that the certificate must have; null to accept any
   */
  static @Nullable String failure(SslContext server, SslContext client, @Nullable String host) {
    SslHandler connecting = client.newHandler(ByteBufAllocator.DEFAULT, host, 0);
    if (host == null) {
      SSLParameters parameters = connecting.engine().getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("");
      connecting.engine().setSSLParameters(parameters);
    }
    SslHandler accepting = server.newHandler(ByteBufAllocator.DEFAULT);
    connecting.setHandshakeTimeoutMillis(0);
    accepting.setHandshakeTimeoutMillis(0);
    FirstFailure first = new FirstFailure();
    EmbeddedChannel serverEnd = new EmbeddedChannel(accepting, first);
    EmbeddedChannel clientEnd = new EmbeddedChannel(connecting, first);
    for (int flight = 0; flight < MAX_FLIGHTS; flight++) {
      deliver(clientEnd, serverEnd);
      deliver(serverEnd, clientEnd);
    }
    boolean succeeded =
        connecting.handshakeFuture().isSuccess() && accepting.handshakeFuture().isSuccess();
    String failure = succeeded ? null : first.describe();
    clientEnd.finishAndReleaseAll();
    serverEnd.finishAndReleaseAll();
    return failure;
  }

  private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
    for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
      if (to.isOpen()) {
        to.writeInbound(bytes);
      } else {
        bytes.release();
      }
    }
  }

  /** The end that fails first knows the reason. The other only gets an alert. */
  @Sharable
  private static final class FirstFailure extends ChannelInboundHandlerAdapter {
    private @Nullable Throwable first;

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      if (first == null) {
        first = cause;
      }
    }

    String describe() {
      return first == null ? "the handshake does not complete" : Transport.reason(first);
    }
  }
}
