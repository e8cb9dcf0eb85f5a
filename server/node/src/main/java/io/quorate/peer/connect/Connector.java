package io.quorate.peer.connect;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens one connection to a host that may have several addresses. As in Happy Eyeballs (RFC 8305),
 * the next address is tried as soon as an attempt fails or is slow, and the first connection wins.
 * Owned by the bootstrap's event loop.
 */
final class Connector {
  private static final Logger LOG = LoggerFactory.getLogger(Connector.class);

  private static final long ATTEMPT_DELAY_MILLIS = 250;

  private static final int MAX_DEMOTED = 1024;

  /** Addresses that have lost to a later one, and are tried last until they win again. */
  private static final Set<InetSocketAddress> DEMOTED = ConcurrentHashMap.newKeySet();

  private final EventLoop loop;
  private final Function<InetSocketAddress, ChannelFuture> dial;
  private final Promise<Channel> result;
  private final List<InetSocketAddress> addresses = new ArrayList<>();

  /** One for each of the first {@link #addresses}. */
  private final List<ChannelFuture> attempts = new ArrayList<>();

  private int failures;

  Connector(
      EventLoop loop, Function<InetSocketAddress, ChannelFuture> dial, Promise<Channel> result) {
    this.loop = loop;
    this.dial = dial;
    this.result = result;
  }

  /**
   * Resolves the host and connects. The channel has no handlers: the caller's listener adds them.
   *
   * @param bootstrap has one event loop, and the connect timeout of each address
   * @param timeoutNanos the timeout of the lookup
   */
  static Future<Channel> connect(Bootstrap bootstrap, String host, int port, long timeoutNanos) {
    EventLoop loop = bootstrap.config().group().next();
    Promise<Channel> result = loop.newPromise();
    Bootstrap bare = bootstrap.clone().handler(new NoHandlers());
    NameResolver.PLATFORM
        .resolve(host, timeoutNanos)
        .whenCompleteAsync(
            (found, unresolved) -> {
              if (unresolved == null) {
                new Connector(loop, bare::connect, result).start(found, port);
              } else {
                LOG.debug("cannot connect to {}: {}", host, ConnectionFailure.describe(unresolved));
                result.tryFailure(unresolved);
              }
            },
            loop);
    return result;
  }

  void start(List<InetAddress> found, int port) {
    List<InetSocketAddress> demoted = new ArrayList<>();
    for (InetAddress host : found) {
      InetSocketAddress address = new InetSocketAddress(host, port);
      (DEMOTED.contains(address) ? demoted : addresses).add(address);
    }
    addresses.addAll(demoted);
    attempt(0);
  }

  /** Tries this address, unless that has been done or is no longer necessary. */
  private void attempt(int index) {
    if (result.isDone() || index < attempts.size() || index == addresses.size()) {
      return;
    }
    ChannelFuture attempt = dial.apply(addresses.get(index));
    attempts.add(attempt);
    if (index + 1 < addresses.size()) {
      loop.schedule(() -> attempt(index + 1), ATTEMPT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
    // A socket that cannot be created is reported on another thread.
    attempt.addListener(
        done -> {
          if (loop.inEventLoop()) {
            onCompleted(index);
          } else {
            loop.execute(() -> onCompleted(index));
          }
        });
  }

  private void onCompleted(int index) {
    ChannelFuture attempt = attempts.get(index);
    if (!attempt.isSuccess()) {
      LOG.debug(
          "cannot connect to {}: {}",
          addresses.get(index),
          ConnectionFailure.describe(attempt.cause()));
      if (++failures == addresses.size()) {
        result.tryFailure(attempt.cause());
      }
      attempt(attempts.size());
    } else if (result.trySuccess(attempt.channel())) {
      LOG.debug("connected to {} from {}", addresses.get(index), attempt.channel().localAddress());
      attempts.stream().filter(other -> !other.isDone()).forEach(other -> other.channel().close());
      if (DEMOTED.size() > MAX_DEMOTED) {
        DEMOTED.clear();
      }
      DEMOTED.addAll(addresses.subList(0, index));
      DEMOTED.remove(addresses.get(index));
    } else {
      attempt.channel().close();
    }
  }

  private static final class NoHandlers extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {}
  }
}
