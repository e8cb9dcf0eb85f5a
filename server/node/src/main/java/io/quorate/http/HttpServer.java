package io.quorate.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.access.Credentials;
import io.quorate.audit.WriteAttribution;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Routes;
import io.quorate.http.forward.ForwardQueues;
import io.quorate.http.forward.Forwarding;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.http.wire.AcceptBatches;
import io.quorate.http.wire.ConnectionEvictor;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import io.quorate.metrics.DurationCounts;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves a node's replica over HTTP/1.1. */
public final class HttpServer {

  /** The operating system lowers this to its own limit. */
  private static final int ACCEPT_BACKLOG = 65_535;

  /**
   * Minimum size of the receive buffer. Only a request that arrives in a single read can use the
   * fast path, so even this size fits most lists and replication batches. The buffer is held for
   * one read only.
   */
  private static final int MIN_READ_BYTES = 16 << 10;

  private static final int MAX_READ_BYTES = 64 << 10;

  private final HttpOptions options;
  private final NodeMemory memory;
  private final Credentials credentials;
  private final ChannelGroup connections =
      new DefaultChannelGroup("http", GlobalEventExecutor.INSTANCE);
  private volatile @Nullable Channel serverChannel;
  private volatile boolean stopping;

  private final Budgets budgets;
  private final CurrentRoutes currentRoutes = new CurrentRoutes();
  private final HttpChannelInitializer pipeline;

  private final Forwarding forwarding;

  /**
   * @param memory what the clients' requests, responses and connections may take
   * @param credentials used to authenticate clients and peers
   * @param toLeader connections for forwarding client requests to the leader
   * @param alwaysForward whether to forward even if the client has not opted in
   */
  public HttpServer(
      HttpOptions options,
      NodeMemory memory,
      Credentials credentials,
      LeaderConnections toLeader,
      boolean alwaysForward) {
    this.options = options;
    this.memory = memory;
    this.credentials = credentials;
    this.budgets = Budgets.of(options, memory, toLeader);
    this.pipeline =
        new HttpChannelInitializer(
            currentRoutes,
            options,
            memory,
            credentials,
            connections,
            () -> stopping,
            budgets.counts(),
            System::nanoTime);
    this.forwarding =
        new Forwarding(
            alwaysForward,
            new ForwardQueues(
                toLeader, options.load(), pipeline.load(), pipeline.connectionLimit()),
            Budgets.bodies(MemoryUse.FORWARDED_BODIES, options, memory),
            currentRoutes::dispatch);
    memory.onOverdraft(new ConnectionEvictor(memory, connections)::evict);
  }

  public NodeMemory memory() {
    return memory;
  }

  /**
   * Returns the routes of an unauthenticated node that redirects by default, and opens no socket.
   */
  public static Routes routes(Replica replica, HttpOptions options) {
    var connections =
        new LeaderConnections(
            LocalChannel.class,
            Credentials.UNSECURED,
            List.of(),
            options.timeouts().headNanos(),
            1);
    return new HttpServer(
            options, NodeMemory.unlimited(), Credentials.UNSECURED, connections, false)
        .routes(replica);
  }

  private Routes routes(Replica replica) {
    if (replica instanceof LeaderReplica leader) {
      leader.observeWrites(new WriteAttribution(budgets.audit(), budgets.holders()));
    }
    return new RouteTable(replica, options, credentials, budgets, forwarding).routes();
  }

  /**
   * Binds the port. Connections wait in the accept backlog until {@link #serve} or {@link
   * #serveRecovering} is called.
   *
   * @param port 0 for any free port
   * @return the bind future, whose channel has the actual port
   */
  public ChannelFuture bind(
      EventLoopGroup loops,
      Class<? extends ServerChannel> channelType,
      String bindAddress,
      int port) {
    var batches = new AcceptBatches(pipeline.connectionLimit());
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(channelType)
            .option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
            .option(ChannelOption.RECVBUF_ALLOCATOR, batches)
            .handler(batches.handler())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, MAX_READ_BYTES))
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(pipeline)
            .bind(bindAddress, port);
    serverChannel = bound.channel();
    return bound;
  }

  /**
   * Starts accepting connections; the server must be bound. Call again, on the core's loop, when
   * the node's role changes. The new role then handles all new requests, also on existing
   * connections, while the previous role finishes those it has accepted.
   *
   * @param replica a {@link LeaderReplica} or a {@link FollowerReplica}, which determines the
   *     routes
   */
  public void serve(Replica replica) {
    pipeline.accessControl().identifyCluster(replica.node()::clusterId);
    Routes routes = routes(replica);
    currentRoutes.set(CurrentRoutes.RoleRoutes.of(routes, options));
    accept();
  }

  /** The bytes of large requests from peers, counted as they arrive. */
  public long transferBytes() {
    return budgets.counts().transferBytes.sum();
  }

  /** The latencies of the writes that this node has completed, for each quorum. */
  public Collection<DurationCounts> writeLatencies() {
    return budgets.counts().writes().values();
  }

  /**
   * Starts accepting connections during recovery, before there is a replica. Until {@link #serve}
   * is called, the node reports only liveness and recovery progress. Has no effect after {@link
   * #serve}. May be called from any thread.
   */
  public void serveRecovering(ReadProgress progress) {
    Routes routes = StartingNode.routes(progress, options, budgets.counts());
    currentRoutes.setIfAbsent(CurrentRoutes.RoleRoutes.of(routes, options));
    accept();
  }

  /**
   * Like {@link #serveRecovering}, for a node that waits to be contacted. Must precede {@link
   * #serve}.
   *
   * @param listener receives the cluster header of each authenticated peer request, on any loop
   */
  public void reportPeers(Consumer<ClusterHeader> listener) {
    Routes routes = StartingNode.reportingPeers(listener, options, budgets.counts());
    currentRoutes.set(CurrentRoutes.RoleRoutes.of(routes, options));
    accept();
  }

  private void accept() {
    Channel channel = serverChannel;
    if (channel == null) {
      throw new IllegalStateException("not listening yet");
    }
    if (channel.isOpen()) {
      channel.config().setAutoRead(true);
    }
  }

  /**
   * Closes each current client connection with its next response. May be called from any thread.
   *
   * @return completes if all connections close; idle ones and those of a leader stay open
   */
  public CompletionStage<Void> drain() {
    for (Channel connection : connections) {
      connection.eventLoop().execute(() -> HttpChannelInitializer.drain(connection));
    }
    CompletableFuture<Void> drained = new CompletableFuture<>();
    connections.newCloseFuture().addListener(closed -> drained.complete(null));
    return drained;
  }

  /**
   * Stops accepting connections and requests. Pending requests still get their responses, with
   * {@code Connection: close}, and idle connections are closed immediately. May be called once,
   * from any thread.
   *
   * @return completes when the last connection has closed; the caller decides how long to wait
   */
  public CompletionStage<Void> stop() {
    stopping = true;
    Channel channel = serverChannel;
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    if (channel != null) {
      channel.close().addListener(closed -> closeConnections(stopped));
    } else {
      closeConnections(stopped);
    }
    return stopped;
  }

  private void closeConnections(CompletableFuture<Void> stopped) {
    for (Channel connection : connections) {
      connection.eventLoop().execute(() -> HttpChannelInitializer.stop(connection));
    }
    connections.newCloseFuture().addListener(closed -> stopped.complete(null));
  }
}
