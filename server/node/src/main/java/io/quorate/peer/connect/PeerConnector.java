package io.quorate.peer.connect;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.quorate.access.Credentials;
import io.quorate.access.TlsFailure;
import io.quorate.cluster.HttpUrl;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections to one other node, for links and for forwarding. The node's name is resolved
 * each time. Where neither its URL nor this node requires TLS, a node that does not support TLS yet
 * may be reached by plain HTTP. Results complete on the given loop, after any TLS handshake.
 */
public final class PeerConnector {

  private static final Logger LOG = LoggerFactory.getLogger(PeerConnector.class);

  private final EventLoop loop;
  private final Bootstrap bootstrap;
  private final HttpUrl url;
  private final boolean requiresTls;
  private final Credentials credentials;
  private final long timeoutNanos;

  /**
   * @param clusterUrls as configured; see {@link HttpUrl#requiresTls}
   * @param timeoutNanos the timeout of the lookup, of each address and of the handshake
   */
  public PeerConnector(
      EventLoop loop,
      Class<? extends Channel> channelType,
      HttpUrl url,
      List<HttpUrl> clusterUrls,
      Credentials credentials,
      long timeoutNanos) {
    this.loop = loop;
    this.url = url;
    this.requiresTls = url.requiresTls(clusterUrls);
    this.credentials = credentials;
    this.timeoutNanos = timeoutNanos;
    this.bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(channelType)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) TimeUnit.NANOSECONDS.toMillis(timeoutNanos));
  }

  /** Connects with TLS if this node or the URL prefers it, and falls back to plain HTTP. */
  public CompletionStage<Channel> connect() {
    CompletableFuture<Channel> result = new CompletableFuture<>();
    connect(url.isEncrypted() || credentials.triesToEncrypt(), result);
    return result;
  }

  private void connect(boolean encrypted, CompletableFuture<Channel> result) {
    Future<Channel> opening = open(encrypted);
    opening.addListener(
        done -> {
          if (opening.isSuccess()) {
            result.complete(opening.getNow());
          } else if (permitsPlaintextAfter(opening.cause())) {
            LOG.debug("{} has no TLS, trying plain HTTP", url);
            connect(false, result);
          } else {
            result.completeExceptionally(opening.cause());
          }
        });
  }

  /** Makes one attempt, for a caller that remembers which nodes lack TLS. */
  public Future<Channel> open(boolean encrypted) {
    Future<Channel> connected =
        Connector.connect(bootstrap, url.host(), url.effectivePort(), timeoutNanos);
    if (!encrypted) {
      return connected;
    }
    Promise<Channel> result = loop.newPromise();
    connected.addListener(
        done -> {
          if (connected.isSuccess()) {
            startTls(connected.getNow(), result);
          } else {
            result.setFailure(connected.cause());
          }
        });
    return result;
  }

  /** Whether {@link #open} failed because the node has no TLS, and plain HTTP is allowed. */
  public boolean permitsPlaintextAfter(Throwable failure) {
    return failure instanceof TlsFailure
        && failure.getCause() instanceof NotSslRecordException
        && !requiresTls
        && !credentials.alwaysEncrypts();
  }

  private void startTls(Channel channel, Promise<Channel> result) {
    SslHandler tls;
    try {
      tls = credentials.client(channel.alloc(), url.host(), url.effectivePort(), timeoutNanos);
    } catch (RuntimeException noEngine) {
      channel.close();
      result.setFailure(noEngine);
      return;
    }
    channel.pipeline().addLast(tls, new HandshakeFailureHandler());
    tls.handshakeFuture()
        .addListener(
            handshake -> {
              if (handshake.isSuccess()) {
                LOG.debug(
                    "TLS handshake with {} done: {}", url, tls.engine().getSession().getProtocol());
                channel.pipeline().remove(HandshakeFailureHandler.class);
                result.setSuccess(channel);
              } else {
                TlsFailure failure = TlsFailure.of(handshake.cause());
                LOG.debug("TLS handshake with {} failed: {}", url, failure.getMessage());
                result.setFailure(failure);
              }
            });
  }

  /** Keeps Netty from logging a failure that the handshake's future reports. */
  private static final class HandshakeFailureHandler extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }
}
