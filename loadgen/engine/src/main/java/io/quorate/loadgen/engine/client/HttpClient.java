package io.quorate.loadgen.engine.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.client.cluster.ReportedUrls;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Threads;
import io.quorate.client.http.Transport;
import io.quorate.command.TimerSlack;
import io.quorate.command.credentials.CommandCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one event loop that all connections of a command share, on epoll where the machine has it and
 * on NIO elsewhere. One loop, because nodes on the same machine need the other CPUs, and because
 * the recordings then have a single writer.
 */
public final class HttpClient implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

  private final ClientAccess access;
  private final Transport transport;
  private final EventLoopGroup group;
  private final Bootstrap bootstrap;
  private final LongSupplier clock;

  /** A client without credentials. */
  public HttpClient() {
    this(CommandCredentials.NONE);
  }

  /** Starts the event loop; {@link #close} shuts it down. */
  public HttpClient(CommandCredentials credentials) {
    access = new ClientAccess(credentials);
    transport = new Transport(credentials.forClient());
    clock = System::nanoTime;
    boolean epoll = Epoll.isAvailable();
    group =
        new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory("loadgen", true),
            epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    bootstrap =
        new Bootstrap()
            .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS);
    group.next().execute(TimerSlack::reduce);
  }

  /** A client on the given loop, transport and clock, so that a test can control time. */
  HttpClient(EventLoop loop, Bootstrap bootstrap, LongSupplier clock) {
    this.access = new ClientAccess(CommandCredentials.NONE);
    this.transport = new Transport(Credentials.NONE);
    this.group = loop;
    this.bootstrap = bootstrap;
    this.clock = clock;
  }

  /** The clock that times requests and responses: {@link System#nanoTime}, except in tests. */
  public long nanoTime() {
    return clock.getAsLong();
  }

  /** Header fields of every request, with their line ends. */
  public String headers() {
    return access.headers();
  }

  /** From now on, a follower forwards the requests that only its leader can serve. */
  void startForwarding() {
    access.forwarding = true;
  }

  /** Whether a follower stands in for a leader that this machine cannot reach. */
  public boolean isForwarding() {
    return access.forwarding;
  }

  /** The event loop that performs all I/O. */
  public EventLoop loop() {
    return group.next();
  }

  /** A connection to {@code node}, opened by its first request, and again after it was lost. */
  public HttpConnection connection(NodeUrl node, Duration responseTimeout) {
    EventLoop loop = group.next();
    return new HttpConnection(
        loop,
        clock,
        bootstrap.clone(loop).remoteAddress(node.socketHost(), node.port()),
        node,
        access,
        responseTimeout,
        (pipeline, receiver) -> pipeline.addLast(new LoadResponseDecoder(receiver)));
  }

  /**
   * As {@link #connection}, to a server that is not Quorate's. Each request connects anew, and may
   * take the whole timeout for that, because a full backlog drops attempts.
   *
   * @param address null to resolve the URL's host
   */
  public HttpConnection connectionToAnyServer(
      NodeUrl node, @Nullable InetAddress address, Duration timeout) {
    EventLoop loop = group.next();
    Bootstrap connector =
        bootstrap
            .clone(loop)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(timeout.toMillis()))
            .remoteAddress(
                address == null
                    ? InetSocketAddress.createUnresolved(node.socketHost(), node.port())
                    : new InetSocketAddress(address, node.port()));
    return new HttpConnection(
        loop, clock, connector, node, access, timeout, AnyResponseHandler::install);
  }

  /** For requests that are not part of a load. */
  public Transport transport() {
    return transport;
  }

  /** Sends a request that is not part of a load, and waits for the response or a timeout. */
  public Response execute(NodeUrl node, Request request, Duration responseTimeout) {
    long sentNanos = System.nanoTime();
    try {
      var response =
          transport.send(
              node,
              isForwarding() ? request.withHeader("Follower-Writes", "forward") : request,
              responseTimeout);
      return new Response(
          response.status(),
          EntityTags.parse(response.header("ETag")),
          response.body(),
          sentNanos,
          System.nanoTime(),
          null);
    } catch (NotSentException notSent) {
      return Response.none("no connection to " + node + ": " + Transport.reason(notSent));
    } catch (IOException failed) {
      return Response.none("connection to " + node + " failed: " + Transport.reason(failed));
    }
  }

  /** As {@link #execute}, on a thread of its own. */
  public CompletableFuture<Response> executeAsync(
      NodeUrl node, Request request, Duration responseTimeout) {
    return CompletableFuture.supplyAsync(
        () -> execute(node, request, responseTimeout),
        task -> Threads.daemon("request", task).start());
  }

  /** Those URLs of a leader's followers that must not get this client's token. */
  public List<NodeUrl> unverifiedFollowers(NodeStatus leader, Duration responseTimeout) {
    Map<NodeUrl, CompletableFuture<Boolean>> safe = new LinkedHashMap<>();
    for (NodeStatus.Follower follower : leader.followers()) {
      safe.put(
          follower.url(),
          CompletableFuture.supplyAsync(
              () ->
                  ReportedUrls.isSafeToUse(
                      transport, follower.url(), leader.clusterId(), responseTimeout),
              task -> Threads.daemon("request", task).start()));
    }
    return safe.entrySet().stream()
        .filter(check -> !check.getValue().join())
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() {
    transport.close();
    group
        .shutdownGracefully(0, SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(SHUTDOWN_TIMEOUT.toMillis());
  }
}
