package io.quorate.http.forward;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.pool.AbstractChannelPoolHandler;
import io.netty.channel.pool.AbstractChannelPoolMap;
import io.netty.channel.pool.ChannelHealthChecker;
import io.netty.channel.pool.ChannelPool;
import io.netty.channel.pool.FixedChannelPool;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.FutureListener;
import io.quorate.access.Credentials;
import io.quorate.access.TlsFailure;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.link.NameResolver;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's connections to the leader for its clients' requests. Each event loop has its own, so
 * that a request stays on the loop of its client. Any thread may call.
 */
public final class LeaderConnections {

  /** For each event loop; further requests wait for one of them. */
  private static final int MOST_OF_LOOP = 256;

  private static final int MOST_PART_BYTES = 64 << 10;

  /**
   * @param endless whether answers on these connections go on for as long as clients like, so that
   *     they must not keep others waiting
   */
  private record Place(EventLoop loop, String url, boolean endless, boolean encrypted) {}

  /** How long a node that speaks no TLS yet is asked without. */
  private static final long PLAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Class<? extends Channel> channelType;
  private final Credentials credentials;
  private final PlatformNames names;
  private final long timeoutNanos;

  /** When to try TLS again with the nodes that speak none yet, by their URLs. */
  private final Map<String, Long> plainUntilNanos = new ConcurrentHashMap<>();

  private final AbstractChannelPoolMap<Place, ChannelPool> pools =
      new AbstractChannelPoolMap<>() {
        @Override
        protected ChannelPool newPool(Place place) {
          return pool(place);
        }
      };

  /**
   * @param credentials shown to the leader
   * @param timeoutNanos how long opening a connection may take
   */
  public LeaderConnections(
      Class<? extends Channel> channelType, Credentials credentials, long timeoutNanos) {
    this.channelType = channelType;
    this.credentials = credentials;
    this.names = new PlatformNames(new NameResolver(timeoutNanos));
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Takes an idle connection to the node at this URL, or opens one.
   *
   * @param endless whether the answer goes on for as long as the client likes
   * @param taken gets the connection, or why there is none; on the loop
   */
  void take(
      EventLoop loop,
      String url,
      boolean endless,
      BiConsumer<@Nullable LeaderConnectionHandler, @Nullable Throwable> taken) {
    Long plainUntil = plainUntilNanos.get(url);
    boolean plain = plainUntil != null && plainUntil - System.nanoTime() > 0;
    take(
        new Place(loop, url, endless, mustEncrypt(url) || (credentials.triesToEncrypt() && !plain)),
        taken);
  }

  private boolean mustEncrypt(String url) {
    return url.startsWith("https:") || credentials.alwaysEncrypts();
  }

  private void take(
      Place place, BiConsumer<@Nullable LeaderConnectionHandler, @Nullable Throwable> taken) {
    pools
        .get(place)
        .acquire()
        .addListener(
            (FutureListener<Channel>)
                opened -> {
                  if (opened.isSuccess()) {
                    awaitTls(place, opened.getNow(), taken);
                  } else {
                    taken.accept(null, opened.cause());
                  }
                });
  }

  /** Hands a connection over once it is encrypted, if it is to be. */
  private void awaitTls(
      Place place,
      Channel opened,
      BiConsumer<@Nullable LeaderConnectionHandler, @Nullable Throwable> taken) {
    SslHandler tls = opened.pipeline().get(SslHandler.class);
    if (tls == null) {
      taken.accept(of(opened), null);
      return;
    }
    tls.handshakeFuture()
        .addListener(
            shaken -> {
              if (shaken.isSuccess()) {
                taken.accept(of(opened), null);
              } else {
                of(opened).giveBack();
                if (shaken.cause() instanceof NotSslRecordException && !mustEncrypt(place.url())) {
                  plainUntilNanos.put(place.url(), System.nanoTime() + PLAIN_NANOS);
                  take(new Place(place.loop(), place.url(), place.endless(), false), taken);
                } else {
                  taken.accept(null, TlsFailure.of(shaken.cause()));
                }
              }
            });
  }

  /** What this node shows to the leader when it asks in its own name; empty if nothing. */
  String authorization() {
    return credentials.authorization();
  }

  private static LeaderConnectionHandler of(Channel channel) {
    return channel.pipeline().get(LeaderConnectionHandler.class);
  }

  private ChannelPool pool(Place place) {
    HttpUrl url =
        HttpUrl.parse(place.url())
            .orElseThrow(() -> new IllegalStateException("no URL of a node: " + place.url()));
    Bootstrap bootstrap =
        new Bootstrap()
            .group(place.loop())
            .channel(channelType)
            .resolver(names)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) TimeUnit.NANOSECONDS.toMillis(timeoutNanos))
            .remoteAddress(InetSocketAddress.createUnresolved(url.host(), url.effectivePort()));
    return new FixedChannelPool(
        bootstrap,
        new AbstractChannelPoolHandler() {
          @Override
          public void channelCreated(Channel channel) {
            if (place.encrypted()) {
              channel
                  .pipeline()
                  .addLast(
                      credentials.client(
                          channel.alloc(), url.host(), url.effectivePort(), timeoutNanos));
            }
            channel
                .pipeline()
                .addLast(
                    new HttpClientCodec(
                        new HttpDecoderConfig().setMaxChunkSize(MOST_PART_BYTES), false, true))
                .addLast(new LeaderConnectionHandler(url.hostField(), pools.get(place)::release));
          }
        },
        new ChannelHealthChecker() {
          @Override
          public Future<Boolean> isHealthy(Channel channel) {
            boolean usable = channel.isActive() && of(channel).isUsable(System.nanoTime());
            return channel.eventLoop().newSucceededFuture(usable);
          }
        },
        null, // a request has its own time limit
        -1,
        MOST_OF_LOOP,
        Integer.MAX_VALUE, // MAX_REQUESTS limits them
        false,
        true);
  }
}
