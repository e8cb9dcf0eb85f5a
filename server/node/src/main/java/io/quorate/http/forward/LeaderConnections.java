package io.quorate.http.forward;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.FutureListener;
import io.netty.util.concurrent.Promise;
import io.quorate.access.Credentials;
import io.quorate.cluster.HttpUrl;
import io.quorate.peer.connect.ConnectionFailure;
import io.quorate.peer.connect.PeerConnector;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connection pools for forwarding client requests to the leader. Each event loop has its own pools,
 * so a request stays on its client's event loop. Thread-safe.
 */
public final class LeaderConnections {

  /** Maximum connections per lane and event loop. Further requests wait for a free one. */
  public static final int MAX_POOL_SIZE = 256;

  private static final int MAX_CONTROL_POOL_SIZE = 8;

  /** The lanes of all quorums but the default together have the connections of this many lanes. */
  private static final int QUORUM_LANES = 3;

  /**
   * @param kind {@code HIGH_QUORUM} also stands for {@code LOW_QUORUM}: their lanes share a pool
   */
  private record PoolKey(EventLoop loop, Destination to, Lane.Kind kind, boolean encrypted) {}

  /** How long to use plaintext with a peer that does not support TLS yet. */
  private static final long PLAINTEXT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A request gives up on its own. This only frees the place of a connection to a frozen node. */
  private static final long CHECK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Class<? extends Channel> channelType;
  private final Credentials credentials;
  private final List<HttpUrl> clusterUrls;

  private final long timeoutNanos;
  private final int poolSize;

  /** When to retry TLS with each plaintext peer, by URL. */
  private final Map<String, Long> plainUntilNanos = new ConcurrentHashMap<>();

  private final Map<PoolKey, ConnectionPool> pools = new ConcurrentHashMap<>();
  private final AtomicLong failures = new AtomicLong();

  /**
   * @param credentials presented to the leader
   * @param timeoutNanos the connect timeout
   * @param poolSize at most {@link #MAX_POOL_SIZE}
   */
  public LeaderConnections(
      Class<? extends Channel> channelType,
      Credentials credentials,
      List<HttpUrl> clusterUrls,
      long timeoutNanos,
      int poolSize) {
    this.poolSize = poolSize;
    this.channelType = channelType;
    this.credentials = credentials;
    this.clusterUrls = clusterUrls;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Acquires an idle connection to this destination, or opens one.
   *
   * @param callback receives the connection or the failure, on {@code loop}
   * @return stops waiting for a free connection, if run on {@code loop}. The callback is still
   *     called if a connection is being opened for it
   */
  Runnable acquire(
      EventLoop loop,
      Destination to,
      Lane lane,
      Urgency urgency,
      BiConsumer<@Nullable LeaderConnectionHandler, @Nullable Throwable> callback) {
    return acquire(keyOf(loop, to, lane), lane, urgency, callback);
  }

  /** Whether {@link #acquire} would wait for a connection that is in use. Call on the loop. */
  boolean isExhausted(EventLoop loop, Destination to, Lane lane) {
    return pool(keyOf(loop, to, lane)).isExhausted(lane);
  }

  private PoolKey keyOf(EventLoop loop, Destination to, Lane lane) {
    Long plainUntil = plainUntilNanos.get(to.url());
    boolean plain = plainUntil != null && plainUntil - System.nanoTime() > 0;
    Lane.Kind kind = lane.kind() == Lane.Kind.LOW_QUORUM ? Lane.Kind.HIGH_QUORUM : lane.kind();
    return new PoolKey(
        loop, to, kind, !plain && (to.url().startsWith("https:") || credentials.triesToEncrypt()));
  }

  private Runnable acquire(
      PoolKey key,
      Lane lane,
      Urgency urgency,
      BiConsumer<@Nullable LeaderConnectionHandler, @Nullable Throwable> callback) {
    Promise<Channel> acquired = key.loop().newPromise();
    acquired.addListener(
        (FutureListener<Channel>)
            opened -> {
              if (opened.isSuccess()) {
                callback.accept(handlerOf(opened.getNow()), null);
              } else if (connector(key).permitsPlaintextAfter(opened.cause())) {
                plainUntilNanos.put(key.to().url(), System.nanoTime() + PLAINTEXT_NANOS);
                acquire(
                    new PoolKey(key.loop(), key.to(), key.kind(), false), lane, urgency, callback);
              } else {
                callback.accept(null, opened.cause());
              }
            });
    if (key.loop().inEventLoop()) {
      pool(key).acquire(lane, urgency, acquired);
    } else {
      key.loop().execute(() -> pool(key).acquire(lane, urgency, acquired));
    }
    return () -> pool(key).withdraw(lane, acquired);
  }

  /**
   * Opens a new connection, checks that it leads to a node of this cluster, and closes it.
   *
   * @param callback receives the problem, or null, on {@code loop}
   */
  public void probe(
      EventLoop loop, String url, @Nullable String clusterId, Consumer<@Nullable String> callback) {
    acquire(
        loop,
        Destination.leader(url, clusterId),
        Lane.PROBE,
        Urgency.IN_TURN,
        (connection, failure) -> {
          if (connection != null) {
            connection.returnToPool();
          }
          boolean reachedNode =
              failure instanceof ConnectionCheck.FailedCheckException check && check.reachedNode;
          callback.accept(failure == null || reachedNode ? null : describe(failure));
        });
  }

  /** Counts a forwarded request that could not reach the leader, or has lost its response. */
  void recordFailure() {
    failures.incrementAndGet();
  }

  /** Grows with each failure of a forwarded request. */
  public long failures() {
    return failures.get();
  }

  /** Describes why {@link #acquire} has failed. */
  static String describe(Throwable failure) {
    return failure instanceof ConnectionCheck.FailedCheckException
        ? String.valueOf(failure.getMessage())
        : ConnectionFailure.describe(failure);
  }

  /** Returns the Authorization value for this node's own requests; empty if there is none. */
  String authorization() {
    return credentials.authorization();
  }

  private static LeaderConnectionHandler handlerOf(Channel channel) {
    return channel.pipeline().get(LeaderConnectionHandler.class);
  }

  private static boolean isUsable(Channel channel) {
    return channel.isActive() && handlerOf(channel).isUsable(System.nanoTime());
  }

  private ConnectionPool pool(PoolKey key) {
    int laneCapacity =
        switch (key.kind()) {
          case READ, LOW_QUORUM, DEFAULT_QUORUM, HIGH_QUORUM, STREAM -> poolSize;
          case WAIT -> Integer.MAX_VALUE; // LaneShares limits these for the whole node
          case REPORT, CONTROL, PROBE -> MAX_CONTROL_POOL_SIZE;
        };
    int lanes = key.kind() == Lane.Kind.HIGH_QUORUM ? QUORUM_LANES : 1;
    // While waiting writes queued for the pool to grow, later ones could overtake them.
    int baseGrowth =
        key.kind() == Lane.Kind.WAIT ? Integer.MAX_VALUE : ConnectionPool.GRADUAL_GROWTH;
    int maxIdle =
        switch (key.kind()) {
          case WAIT -> poolSize;
          case PROBE -> 0;
          default -> lanes * laneCapacity;
        };
    return pools.computeIfAbsent(
        key,
        absent ->
            new ConnectionPool(
                laneCapacity,
                lanes * laneCapacity,
                maxIdle,
                baseGrowth,
                () -> connect(key),
                LeaderConnections::isUsable,
                task -> key.loop().schedule(task, 0, TimeUnit.NANOSECONDS)));
  }

  private static HttpUrl urlOf(PoolKey key) {
    return HttpUrl.parse(key.to().url())
        .orElseThrow(() -> new IllegalStateException("not a node URL: " + key.to().url()));
  }

  private PeerConnector connector(PoolKey key) {
    return new PeerConnector(
        key.loop(), channelType, urlOf(key), clusterUrls, credentials, timeoutNanos);
  }

  private Future<Channel> connect(PoolKey key) {
    Future<Channel> opening = connector(key).open(key.encrypted());
    Promise<Channel> ready = key.loop().newPromise();
    opening.addListener(
        done -> {
          if (opening.isSuccess()) {
            prepare(opening.getNow(), key, ready);
          } else {
            ready.setFailure(opening.cause());
          }
        });
    return ready;
  }

  private void prepare(Channel channel, PoolKey key, Promise<Channel> ready) {
    ConnectionPool pool = pool(key);
    // The check has the connection before the pool does.
    Consumer<Channel> release =
        free -> {
          if (ready.isSuccess()) {
            pool.release(free);
          }
        };
    var connection =
        new LeaderConnectionHandler(
            urlOf(key).hostHeader(), release, () -> pool.isAwaited(channel));
    addHandlers(channel, connection);
    // Closing is how a wait is cancelled. Without a reset, each would keep a port in TIME_WAIT.
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
    if (key.to().check() != Destination.Check.NONE) {
      new ConnectionCheck(channel, connection, key.to(), ready)
          .start(key.kind() == Lane.Kind.PROBE ? 2 * timeoutNanos : CHECK_TIMEOUT_NANOS);
    } else {
      ready.setSuccess(channel);
    }
  }

  private static void addHandlers(Channel channel, LeaderConnectionHandler connection) {
    channel
        .pipeline()
        .addLast(
            new FlushConsolidationHandler(
                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true))
        .addLast(connection.newDecoder())
        .addLast(connection);
  }
}
