package io.quorate.replication.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.quorate.access.Credentials;
import io.quorate.access.TlsFailure;
import io.quorate.replication.api.HttpUrl;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Opens connections to one follower, whose name is resolved each time. Where neither its URL nor
 * this node requires TLS, a node that does not support TLS yet is reached by plain HTTP. Owned by
 * the leader's loop.
 */
final class LinkConnector {

  private final Bootstrap bootstrap;
  private final HttpUrl url;
  private final boolean requiresTls;
  private final Credentials credentials;
  private final long timeoutNanos;

  LinkConnector(
      EventLoop loop,
      Class<? extends Channel> channelType,
      HttpUrl url,
      boolean requiresTls,
      Credentials credentials,
      long timeoutNanos) {

    this.url = url;
    this.requiresTls = requiresTls;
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

  /** Completes on the loop, after any TLS handshake. */
  CompletionStage<Channel> connect() {
    CompletableFuture<Channel> result = new CompletableFuture<>();
    connect(url.isEncrypted() || credentials.triesToEncrypt(), result);
    return result;
  }

  private void connect(boolean encrypted, CompletableFuture<Channel> result) {
    Future<Channel> connected =
        Connector.connect(bootstrap, url.host(), url.effectivePort(), timeoutNanos);
    connected.addListener(
        done -> {
          if (!connected.isSuccess()) {
            result.completeExceptionally(connected.cause());
          } else if (encrypted) {
            startTls(connected.getNow(), result);
          } else {
            result.complete(connected.getNow());
          }
        });
  }

  private void startTls(Channel channel, CompletableFuture<Channel> result) {
    SslHandler tls;
    try {
      tls = credentials.client(channel.alloc(), url.host(), url.effectivePort(), timeoutNanos);
    } catch (RuntimeException noEngine) {
      channel.close();
      result.completeExceptionally(noEngine);
      return;
    }
    channel.pipeline().addLast(tls, new HandshakeFailureHandler());
    tls.handshakeFuture()
        .addListener(
            handshake -> {
              if (handshake.isSuccess()) {
                channel.pipeline().remove(HandshakeFailureHandler.class);
                result.complete(channel);
              } else if (handshake.cause() instanceof NotSslRecordException
                  && !requiresTls
                  && !credentials.alwaysEncrypts()) {
                connect(false, result);
              } else {
                result.completeExceptionally(TlsFailure.of(handshake.cause()));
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
