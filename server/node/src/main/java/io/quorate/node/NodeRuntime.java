package io.quorate.node;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.access.Credentials;
import io.quorate.access.OwnName;
import io.quorate.client.http.Threads;
import io.quorate.cluster.Failover;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Identity;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.state.NodeState;
import io.quorate.http.HttpServer;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.log.Log;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.FileFailure;
import io.quorate.logging.NodeLogContext;
import io.quorate.memory.NodeMemory;
import io.quorate.node.config.BindAddress;
import io.quorate.node.config.DescriptorBudget;
import io.quorate.node.config.HeapBudget;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.StoredMembers;
import io.quorate.node.config.Variable;
import io.quorate.node.control.CloneCheck;
import io.quorate.node.control.ConfiguredSettings;
import io.quorate.node.control.DamageHandler;
import io.quorate.node.control.DataDirectoryMonitor;
import io.quorate.node.control.ForwardingProbe;
import io.quorate.node.control.SettingsPusher;
import io.quorate.node.control.SpareController;
import io.quorate.process.Fatal;
import io.quorate.process.NodeScope;
import io.quorate.replication.CatchUpMonitor;
import io.quorate.replication.NodeDriver;
import io.quorate.replication.Persistence;
import io.quorate.replication.api.Role;
import io.quorate.replication.rollback.RollbackArchive;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: its event loops, replica and HTTP server. */
final class NodeRuntime {

  private static final Logger LOG = LoggerFactory.getLogger(NodeRuntime.class);

  /**
   * Requests wait for log recovery for this long. After that, the node responds that it is still
   * starting.
   */
  private static final long STARTUP_GRACE_MILLIS = 200;

  /** How long the busy clients of a load balancer have to move to other nodes. */
  private static final long DRAIN_MILLIS = 500;

  private static final long QUIET_MILLIS = 50;
  private static final long CLOSE_MILLIS = 2_000;

  private final NodeConfig config;
  private final EventLoopGroup loops;
  private final HttpServer http;
  private final NodeDriver driver;
  private final @Nullable NodeStorage disk;
  private final @Nullable DataDirectoryMonitor monitor;
  private final AtomicBoolean stopping;
  private final String url;

  private NodeRuntime(
      NodeConfig config,
      EventLoopGroup loops,
      HttpServer http,
      NodeDriver driver,
      @Nullable NodeStorage disk,
      AtomicBoolean stopping,
      String url) {
    this.config = config;
    this.loops = loops;
    this.http = http;
    this.driver = driver;
    this.disk = disk;
    Log log = disk == null ? null : disk.persistence().log();
    this.monitor =
        log == null ? null : new DataDirectoryMonitor(log, config.dataDirectory().orElseThrow());
    this.stopping = stopping;
    this.url = url;
  }

  /**
   * Binds the port and starts the node. A leader starts connecting to its followers.
   *
   * @throws CannotStartException if the node cannot start; the message is one line
   * @throws InvalidVariableException if FOLLOWER_URLS contains this node's own URL
   */
  static NodeRuntime start(NodeConfig config)
      throws CannotStartException, InvalidVariableException {
    return start(config, Fatal::internalError);
  }

  /**
   * Starts a node that shares its JVM. After an exception in the core, the node calls the handler
   * instead of halting, and closes its port and connections. {@link #stop} then releases its files.
   */
  static NodeRuntime start(NodeConfig config, Consumer<Throwable> failureHandler)
      throws CannotStartException, InvalidVariableException {
    return start(config, failureHandler, () -> {});
  }

  /**
   * @param onData runs when the node has accepted its data, before it replicates, and whenever it
   *     has stored its cluster's ID
   */
  static NodeRuntime start(NodeConfig config, Consumer<Throwable> failureHandler, Runnable onData)
      throws CannotStartException, InvalidVariableException {
    long startedNanos = System.nanoTime();
    Transport transport =
        Transport.choose(config.transport())
            .orElseThrow(
                () ->
                    new CannotStartException(
                        "TRANSPORT: "
                            + config.transport()
                            + " is not available on this machine; takes auto or nio"));
    Addresses configured = Addresses.of(config, config.port());
    Credentials credentials = credentials(config, configured);
    EventLoopGroup loops = transport.newGroup(config.eventLoops());
    NodeScope.onClose(credentials::close);
    NodeScope.onClose(() -> close(loops));
    LeaderConnections toLeader =
        new LeaderConnections(
            transport.clientChannel(),
            credentials,
            config.clusterUrls(),
            config.limits().linkTimeoutNanos(),
            DescriptorBudget.ofThisNode().forwardingConnections(config.eventLoops()));
    StartupRehearsal.runIfNew(config, toLeader, loops.next());
    HttpOptions options = config.http().with(config.http().origins().withOwn(configured.urls()));
    HttpServer http =
        new HttpServer(
            options,
            new NodeMemory(config.memory()),
            credentials,
            toLeader,
            config.forwardsToLeader());
    Channel listening = listen(config, transport, loops, http);
    try {
      NodeRuntime node =
          start(
              config,
              transport,
              loops,
              http,
              credentials,
              toLeader,
              listening,
              startedNanos,
              failureHandler,
              onData);
      LOG.info(
          "connections are served by {}, EVENT_LOOPS={}", transport.name(), config.eventLoops());
      if (credentials.tls() != Credentials.Tls.OFF) {
        LOG.info("TLS is {}, provided by {}", credentials.tls(), Credentials.tlsProvider());
      }
      if (config.bindAddress().isConfined()) {
        LOG.info("other machines cannot connect: {}", BindAddress.CONFINED);
      }
      SecurityWarnings.warning(config.bindAddress().host(), credentials.status())
          .ifPresent(LOG::warn);
      return node;
    } catch (CannotStartException | InvalidVariableException failure) {
      close(loops);
      throw failure;
    }
  }

  private static Credentials credentials(NodeConfig config, Addresses addresses)
      throws CannotStartException {
    boolean listed = config.nodeUrl().filter(config.clusterUrls()::contains).isPresent();
    OwnName name =
        HttpUrl.parse(addresses.forNodes())
            .map(url -> new OwnName(url.host(), listed))
            .orElse(null);
    try {
      return Credentials.read(config.credentials(), name);
    } catch (UnusableFileException unusable) {
      throw new CannotStartException(String.valueOf(unusable.getMessage()));
    }
  }

  private static NodeRuntime start(
      NodeConfig config,
      Transport transport,
      EventLoopGroup loops,
      HttpServer http,
      Credentials credentials,
      LeaderConnections toLeader,
      Channel listening,
      long startedNanos,
      Consumer<Throwable> failureHandler,
      Runnable onData)
      throws CannotStartException, InvalidVariableException {
    int port = ((InetSocketAddress) listening.localAddress()).getPort();
    Addresses addresses = Addresses.of(config, port);
    checkNotOwnFollower(config, addresses);
    SecureRandom random = new SecureRandom();
    Supplier<NodeState> newState = () -> emptyState(config);
    EventLoop owner = loops.next();
    ReadProgress progress = new ReadProgress();
    Future<?> startingResponses =
        owner.schedule(
            () -> http.serveRecovering(progress), STARTUP_GRACE_MILLIS, TimeUnit.MILLISECONDS);
    NodeStorage disk =
        config.dataDirectory().isEmpty()
            ? null
            : NodeStorage.open(
                config,
                config.dataDirectory().get(),
                newState,
                owner,
                random.nextLong(),
                progress,
                DamageHandler.of(config, http::reportPeers),
                onData);
    NodeState state = disk == null ? newState.get() : disk.state();
    Optional<String> refusal = StoredMembers.check(config, addresses.forNodes(), state);
    if (refusal.isPresent()) {
      throw new CannotStartException(refusal.get());
    }
    onData.run();
    long incarnation = disk == null ? random.nextLong() : disk.incarnation();
    Identity identity =
        new Identity(
            addresses.id(),
            addresses.forClients(),
            addresses.isGuessed(),
            addresses.forNodes(),
            config.clusterUrls(),
            transport.name(),
            incarnation,
            startedNanos);
    Failover failover = disk == null ? Failover.inMemory() : disk.failover();
    AtomicBoolean stopping = new AtomicBoolean();
    NodeDriver driver =
        new NodeDriver(
            identity,
            owner,
            transport.clientChannel(),
            CoreSettings.of(
                config,
                identity.incarnation(),
                disk == null ? 0 : disk.earlierReadLeaseNanos(),
                failover::isAutomatic,
                addresses.forNodes(),
                disk == null ? MachineClock.of(null) : disk.clock(),
                random),
            credentials,
            failover,
            state,
            disk == null ? Persistence.NOTHING : disk.persistence(),
            config.settings(),
            config.linkConnections(),
            random.nextLong(),
            http::serve,
            bug -> {
              stopping.set(true);
              try {
                failureHandler.accept(bug);
              } finally {
                loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
              }
            });

    for (EventExecutor loop : loops) {
      loop.terminationFuture().addListener(terminated -> onLoopTerminated(stopping));
    }
    if (disk != null) {
      disk.start(driver::persisted);
    }
    if (Fatal.ownsProcess()) {
      new NodeLogContext(identity.id(), driver::epoch).install();
    }

    CloneCheck cloneCheck =
        new CloneCheck(identity, driver::unreachedUrl, toLeader, owner, Fatal::unusableData);
    Membership stored = state.membership();
    if (config.role() == Role.LEADER
        && stored != null
        && !stored.isRemoved()
        && stored.find(addresses.forNodes()) != stored.self()) {
      // The start replaces the first node's stored URL with the configured one.
      cloneCheck.checkNow(stored.urls().get(stored.self()));
    }
    if (config.role() == Role.LEADER && disk != null && !StoredMembers.ignoresList(config, state)) {
      applyChangedVariables(config, addresses.forNodes(), state, disk, driver, toLeader, owner);
    }
    monitorFollower(config, addresses.forNodes(), driver, http, toLeader, owner);
    driver.share(http.memory());
    driver.compareEvery(config.compareInterval());
    driver.readLatenciesFrom(http::writeLatencies);
    driver.start().toCompletableFuture().join();
    startingResponses.cancel(false);

    if (disk != null) {
      cloneCheck.start();
    }
    if (!config.spareFor().isEmpty()) {
      new SpareController(
              config.spareFor(),
              addresses.forNodes(),
              config.readLeaseNanos(),
              driver::isSettled,
              toLeader,
              owner)
          .schedulePoll();
    }
    NodeRuntime node =
        new NodeRuntime(config, loops, http, driver, disk, stopping, addresses.listening());
    if (node.monitor != null) {
      node.monitor.start();
    }
    return node;
  }

  private static void monitorFollower(
      NodeConfig config,
      String nodeUrl,
      NodeDriver driver,
      HttpServer http,
      LeaderConnections toLeader,
      EventLoop owner) {
    long timeoutNanos = config.limits().linkTimeoutNanos();
    driver.monitorFollower(
        new CatchUpMonitor(
            timeoutNanos, http::transferBytes, config.http().bodies().maxReplicationBytes()),
        config.forwardsToLeader()
            ? ForwardingProbe.start(driver.services(), nodeUrl, toLeader, owner)::problem
            : () -> null);
  }

  /** Applies changed settings when this node is elected, or sends them to the node that is. */
  private static void applyChangedVariables(
      NodeConfig config,
      String nodeUrl,
      NodeState state,
      NodeStorage disk,
      NodeDriver driver,
      LeaderConnections toLeader,
      EventLoop owner)
      throws CannotStartException {
    ConfiguredSettings variables;
    try {
      variables =
          new ConfiguredSettings(
              CoreSettings.cluster(config, nodeUrl),
              !config.availability().automaticDefault(),
              disk.variables());
    } catch (IOException unreadable) {
      throw new CannotStartException("DATA_DIR: " + FileFailure.describe(unreadable));
    }
    SettingsOverride override =
        variables.override(state.isUninitialised() ? null : state.membership());
    if (override == null) {
      variables.markApplied();
      return;
    }
    driver.overrideSettings(override);
    Runnable onDone =
        () -> {
          driver.overrideSettings(null);
          new Thread(variables::markApplied, "variables").start();
        };
    new SettingsPusher(
            override,
            onDone,
            nodeUrl,
            disk.failover(),
            driver.services().leaderSearch(),
            toLeader,
            owner)
        .schedulePush();
  }

  private static void checkNotOwnFollower(NodeConfig config, Addresses addresses)
      throws InvalidVariableException {
    Optional<HttpUrl> ownUrl = HttpUrl.parse(addresses.forNodes());
    if (ownUrl.filter(config.followerUrls()::contains).isPresent()) {
      throw new InvalidVariableException(
          Variable.FOLLOWER_URLS,
          config.followerUrls().stream().map(HttpUrl::toString).collect(Collectors.joining(",")));
    }
  }

  /** Exits the process if an event loop terminated while the node is not stopping. */
  private static void onLoopTerminated(AtomicBoolean stopping) {
    if (!stopping.get()) {
      Fatal.halt("an event loop terminated unexpectedly");
    }
  }

  private static Channel listen(
      NodeConfig config, Transport transport, EventLoopGroup loops, HttpServer http)
      throws CannotStartException {
    ChannelFuture bound =
        http.bind(loops, transport.serverChannel(), config.bindAddress().host(), config.port())
            .awaitUninterruptibly();
    if (bound.isSuccess()) {
      return bound.channel();
    }
    close(loops);
    throw new CannotStartException(
        "BIND_ADDRESS and PORT: cannot listen on "
            + HttpUrl.inUrl(config.bindAddress().host())
            + ":"
            + config.port()
            + ": "
            + describe(bound.cause())
            + "; PORT takes a free port, BIND_ADDRESS an address of this machine");
  }

  /** The message without the name of the failed call, which Netty's native sockets put in front. */
  private static String describe(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return message.substring(message.lastIndexOf(':') + 1).strip();
  }

  private static void close(EventLoopGroup loops) {
    loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_MILLIS);
  }

  /** The cluster's ID; null until the nodes have agreed on one. */
  @Nullable String clusterId() {
    return driver.clusterId();
  }

  /** The URL where the node listens. */
  String url() {
    return url;
  }

  /**
   * Shuts down gracefully: transfers leadership if configured to, stops accepting connections,
   * waits a bounded time for in-flight requests, and reports the outcome of pending writes as
   * unknown. In a process of its own, the node waits for nothing without a limit.
   */
  void stop() {
    boolean failed = stopping.getAndSet(true);
    if (monitor != null) {
      monitor.stop();
    }
    if (failed) {
      close(loops);
      closeDisk();
      return;
    }
    if (config.transfersLeadershipOnStop()) {
      awaitCompletion(
          driver.transferLeadership().toCompletableFuture(), config.stopTimeout().toMillis());
    }
    if (config.forwardsToLeader()) {
      awaitCompletion(
          http.drain().toCompletableFuture(),
          Math.min(DRAIN_MILLIS, config.stopTimeout().toMillis()));
    }
    CompletableFuture<Void> idle = http.stop().toCompletableFuture();
    boolean quiet = awaitCompletion(idle, config.stopTimeout().toMillis());
    CompletableFuture<Void> stopped = driver.stop().toCompletableFuture();
    if (!awaitCompletion(stopped, CLOSE_MILLIS)
        || (!quiet && !awaitCompletion(idle, CLOSE_MILLIS))) {
      LOG.warn("closing connections that still have requests in progress");
    }
    closeDisk();
    loops
        .shutdownGracefully(QUIET_MILLIS, CLOSE_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(2 * CLOSE_MILLIS);
    LOG.info("stopped");
  }

  /** Closes the port, all connections and the log, without notice to clients or other nodes. */
  void abort() {
    stopping.set(true);
    stop();
  }

  private void closeDisk() {
    if (!Fatal.ownsProcess()) {
      // No exit will release the files of a node that shares its JVM.
      closeLog();
      return;
    }
    long limitMillis = Math.max(CLOSE_MILLIS, config.stopTimeout().toMillis());
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(
            this::closeLog, task -> Threads.daemon("close-log", task).start());
    if (!awaitCompletion(closed, limitMillis)) {
      LOG.error(
          "the disk of DATA_DIR is slow or hangs: stopping without closing the log after {} ms;"
              + " the next start recovers the log as after a crash",
          limitMillis);
    }
  }

  private void closeLog() {
    if (disk != null) {
      try {
        disk.persistence().close();
      } catch (IOException failed) {
        LOG.error("the log could not be closed: {}", failed.toString());
      }
    }
  }

  private static boolean awaitCompletion(CompletableFuture<Void> future, long timeoutMillis) {
    try {
      future.get(timeoutMillis, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException timedOut) {
      return false;
    } catch (ExecutionException | InterruptedException failed) {
      LOG.warn("stopping: {}", failed.toString());
      return true;
    }
  }

  static NodeState emptyState(NodeConfig config) {
    HeapBudget heap = HeapBudget.ofThisNode();
    NodeState state =
        new NodeState(
            config.limits().backlogBytes(),
            heap.followerStoreBytes(config.limits()),
            heap.regions());
    state.store().clientSlots().setLimit(config.clientSlots());
    state.rollbackGuard().attach(CommitPoint.NONE, RollbackArchive::logOnly);
    return state;
  }
}
