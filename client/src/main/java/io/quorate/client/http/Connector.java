package io.quorate.client.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Opens non-blocking channels to one node. */
record Connector(EventLoop loop, Endpoint endpoint, Credentials credentials) {
  /** Tries each address in turn. Completes on the loop, after any TLS handshake. */
  CompletableFuture<Channel> connect(long deadlineNanos) {
    CompletableFuture<Channel> result = new CompletableFuture<>();
    lookUp()
        .whenCompleteAsync(
            (addresses, unknown) -> {
              if (unknown == null) {
                connect(addresses, deadlineNanos, result);
              } else {
                result.completeExceptionally(unknown);
              }
            },
            loop);
    return result;
  }

  private CompletableFuture<List<InetAddress>> lookUp() {
    List<InetAddress> known = endpoint.knownAddresses();
    CompletableFuture<List<InetAddress>> found = endpoint.addresses().copy();
    if (!found.isDone() && !known.isEmpty()) {
      loop.schedule(
          () -> found.complete(known), Endpoint.REPEATED_LOOK_UP_NANOS, TimeUnit.NANOSECONDS);
    }
    return found;
  }

  private void connect(
      List<InetAddress> addresses, long deadlineNanos, CompletableFuture<Channel> result) {
    int millis = Endpoint.connectMillis(deadlineNanos, addresses.size());
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            // A resolver would await the loop's end on Netty's global thread.
            .disableResolver()
            .channel(NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
            // A node refuses an oversized body without reading it, so a response can follow a
            // failed write.
            .option(ChannelOption.AUTO_CLOSE, false)
            .handler(new ResponseReader())
            .connect(addresses.get(0), endpoint.url().port());
    connecting.addListener(
        connected -> {
          if (connected.isSuccess()) {
            handshake(connecting.channel(), deadlineNanos, result);
            return;
          }
          endpoint.suspect(addresses.get(0));
          if (addresses.size() > 1) {
            connect(addresses.subList(1, addresses.size()), deadlineNanos, result);
          } else if (connected.cause() instanceof ConnectTimeoutException) {
            result.completeExceptionally(
                new SocketTimeoutException("no connection within " + millis + " ms"));
          } else {
            result.completeExceptionally(connected.cause());
          }
        });
  }

  private void handshake(Channel channel, long deadlineNanos, CompletableFuture<Channel> result) {
    if (!endpoint.url().encrypted()) {
      result.complete(channel);
      return;
    }
    try {
      SslHandler tls = new SslHandler(credentials.newEngine(endpoint.url()));
      tls.setHandshakeTimeoutMillis(Endpoint.connectMillis(deadlineNanos, 1));
      tls.handshakeFuture()
          .addListener(
              done -> {
                if (done.isSuccess()) {
                  result.complete(channel);
                } else {
                  result.completeExceptionally(done.cause());
                }
              });
      channel.pipeline().addFirst(tls);
    } catch (NoSuchAlgorithmException | RuntimeException unusable) {
      channel.close();
      result.completeExceptionally(unusable);
    }
  }
}
