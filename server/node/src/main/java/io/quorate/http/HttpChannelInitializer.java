package io.quorate.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.quorate.access.Credentials;
import io.quorate.http.access.AccessCheckHandler;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.LoopTurns;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.request.BodyAggregationHandler;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.http.request.ExpectContinueHandler;
import io.quorate.http.request.ProgressReportHandler;
import io.quorate.http.request.RequestDecoder;
import io.quorate.http.wire.ConnectionLimit;
import io.quorate.http.wire.DispatchHandler;
import io.quorate.http.wire.ExcessConnectionHandler;
import io.quorate.http.wire.HttpPipeliningHandler;
import io.quorate.http.wire.IdleCloseHandler;
import io.quorate.http.wire.LingeringCloseHandler;
import io.quorate.http.wire.LoadLimitHandler;
import io.quorate.http.wire.NodeLoad;
import io.quorate.http.wire.ResponseHeadEncoder;
import io.quorate.http.wire.RoutingHandler;
import io.quorate.http.wire.SocketBuffers;
import io.quorate.http.wire.TlsDetectionHandler;
import io.quorate.memory.NodeMemory;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the pipeline of a client or peer connection. {@link HttpPipeliningHandler} dispatches
 * fast-path requests directly, because they always pass the checks of the later handlers.
 */
public final class HttpChannelInitializer extends ChannelInitializer<Channel> {

  private static final Logger LOG = LoggerFactory.getLogger(HttpChannelInitializer.class);

  private final HttpOptions options;
  private final Credentials credentials;
  private final AccessControl guard;
  private final AccessCheckHandler accessCheck;
  private final ConnectionLimit connectionLimit;
  private final Map<EventLoop, TurnQueue> handshakes = new ConcurrentHashMap<>();
  private final Map<EventLoop, LoopTurns> turns = new ConcurrentHashMap<>();

  private final RoutingHandler routing;
  private final NodeLoad load;
  private final LoadLimitHandler loadLimit;
  private final BodyLimitHandler bodyLimit = new BodyLimitHandler();
  private final ExpectContinueHandler expectContinue = new ExpectContinueHandler();
  private final ResponseHeadEncoder framing;

  private final ChannelGroup connections;
  private final BooleanSupplier stopping;
  private final HttpCounts counts;
  private final CurrentRoutes currentRoutes;
  private final LongSupplier clock;

  /**
   * @param connections collects every connection, so that shutdown can close them
   * @param stopping whether the server has stopped accepting requests
   * @param counts response counters
   * @param clock measures the work that takes turns, in nanoseconds
   */
  HttpChannelInitializer(
      CurrentRoutes currentRoutes,
      HttpOptions options,
      NodeMemory memory,
      Credentials credentials,
      ChannelGroup connections,
      BooleanSupplier stopping,
      HttpCounts counts,
      LongSupplier clock) {
    this.clock = clock;
    this.currentRoutes = currentRoutes;
    this.connections = connections;
    this.stopping = stopping;
    this.counts = counts;
    this.options = options;
    this.framing = new ResponseHeadEncoder(options);
    this.credentials = credentials;
    this.guard = new AccessControl(credentials, options.origins());
    this.accessCheck = new AccessCheckHandler(guard);
    this.connectionLimit =
        new ConnectionLimit(options.load().maxConnections(), memory, this::isTlsEnabled, counts);
    this.routing = new RoutingHandler(currentRoutes, options);
    this.load = new NodeLoad(options, memory);
    this.loadLimit = new LoadLimitHandler(load);
  }

  private boolean isTlsEnabled() {
    return credentials.tls() != Credentials.Tls.OFF;
  }

  AccessControl accessControl() {
    return guard;
  }

  ConnectionLimit connectionLimit() {
    return connectionLimit;
  }

  NodeLoad load() {
    return load;
  }

  @Override
  protected void initChannel(Channel channel) {
    Caller caller = new Caller(credentials, channel.remoteAddress(), channel.localAddress());
    guard.onConnected(caller);
    RequestDecoder decoder = new RequestDecoder(currentRoutes, options, caller);
    ConnectionActivity traffic = new ConnectionActivity();
    HttpPipeliningHandler pipelining =
        new HttpPipeliningHandler(
            decoder,
            traffic,
            caller,
            guard,
            load,
            currentRoutes,
            turns.computeIfAbsent(channel.eventLoop(), loop -> LoopTurns.of(loop, clock)),
            framing,
            options,
            counts);
    SocketBuffers.limitUnsent(channel);
    ChannelPipeline pipeline = channel.pipeline();
    pipeline.addLast(new LingeringCloseHandler());
    if (isTlsEnabled()) {
      TurnQueue queue =
          handshakes.computeIfAbsent(
              channel.eventLoop(),
              loop -> new TurnQueue(loop, TurnQueue.HANDSHAKE_BUDGET_NANOS, clock));
      pipeline.addLast(
          new TlsDetectionHandler(
              credentials, caller, options.timeouts().headNanos(), counts, queue));
    }

    pipeline.addLast(decoder);
    pipeline.addLast(pipelining);

    pipeline.addLast(routing);
    pipeline.addLast(accessCheck);
    if (!connectionLimit.accept(channel)) {
      boolean tls = isTlsEnabled();
      long waitNanos =
          tls ? options.timeouts().headNanos() : ExcessConnectionHandler.PLAINTEXT_WAIT_NANOS;
      pipeline.addLast(
          new ExcessConnectionHandler(
              channel, connectionLimit, pipelining, tls ? null : framing, waitNanos));
    }
    pipeline.addLast(loadLimit);
    pipeline.addLast(
        new IdleCloseHandler(decoder, pipelining, traffic, options.timeouts().idleNanos()));
    pipeline.addLast(bodyLimit);
    pipeline.addLast(expectContinue);
    pipeline.addLast(new ProgressReportHandler(counts));
    pipeline.addLast(new BodyAggregationHandler());
    pipeline.addLast(new DispatchHandler(pipelining));
    connections.add(channel);
    if (LOG.isDebugEnabled()) {
      logConnection(channel);
    }
    if (stopping.getAsBoolean()) {
      stop(channel);
    }
  }

  private static void logConnection(Channel channel) {
    SocketAddress from = channel.remoteAddress();
    LOG.debug("connection from {} opened", from);
    channel.closeFuture().addListener(closed -> LOG.debug("connection from {} closed", from));
  }

  /** Closes a client's connection with its next response. Call on its event loop. */
  static void drain(Channel connection) {
    HttpPipeliningHandler pipelining = connection.pipeline().get(HttpPipeliningHandler.class);
    if (pipelining != null) {
      pipelining.traffic().startDraining();
    }
  }

  /** Closes a connection once its pending requests have responses. Call on its event loop. */
  public static void stop(Channel connection) {
    HttpPipeliningHandler pipelining = connection.pipeline().get(HttpPipeliningHandler.class);
    if (pipelining != null) {
      pipelining.stop();
    }
  }
}
