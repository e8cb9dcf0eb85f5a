package io.quorate.node;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.internal.PlatformDependent;
import io.quorate.access.Credentials;
import io.quorate.cluster.Failover;
import io.quorate.cluster.Identity;
import io.quorate.http.HttpServer;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.logging.MutedThreads;
import io.quorate.memory.NodeMemory;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.control.CloneCheck;
import io.quorate.process.Fatal;
import io.quorate.replication.NodeDriver;
import io.quorate.replication.Persistence;
import java.io.Closeable;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a failover among three throwaway nodes in this process, so that a real one finds its code
 * loaded and linked. A list of classes would not do: Java links a lambda only by running it. The
 * nodes have no sockets and no files, and share only the JVM with the real one.
 */
final class FailoverRehearsal {
  private static final Logger LOG = LoggerFactory.getLogger(FailoverRehearsal.class);

  private static final String THREAD_PREFIX = "rehearsal";
  private static final ThreadFactory THREADS = new DefaultThreadFactory(THREAD_PREFIX, true);
  private static final String HOST = "127.0.0.1";
  private static final List<Integer> PORTS = List.of(1, 2, 3);
  private static final String KEY_PATH = "/v1/kv/key";
  private static final String BATCH = "[{\"op\":\"put\",\"key\":\"key\",\"value\":\"value\"}]";
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long RETRY_MILLIS = 50;

  /** With less heap or direct memory, as in a container of 256 MiB, a node has none to spare. */
  private static final long MIN_MEMORY_LIMIT_BYTES = 128 << 20;

  /** Completes when the throwaway nodes have stopped, unless it is cancelled before. */
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** What has stopped the core of a throwaway node. */
  private volatile @Nullable Throwable bug;

  /** One for all nodes, because each loop takes a buffer arena. */
  private final EventLoop loop =
      new SingleThreadIoEventLoop(null, THREADS, LocalIoHandler.newFactory());

  private final LeaderConnections connections =
      new LeaderConnections(
          InProcessChannels.Client.class, Credentials.UNSECURED, List.of(), TIMEOUT_NANOS, 1);

  private FailoverRehearsal() {}

  /** Whether this JVM is set up for a long life, and with enough memory. */
  static boolean suitsThisJvm() {
    // That is how HotSpot reports -XX:TieredStopAtLevel=1.
    boolean shortLived = System.getProperty("java.vm.info", "").contains("emulated-client");
    long limitBytes =
        Math.min(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory());
    return !shortLived && limitBytes >= MIN_MEMORY_LIMIT_BYTES;
  }

  /**
   * Starts in the background. The rehearsal has no time limit: cancelling the result ends it after
   * its current step.
   */
  static CompletableFuture<Void> start(NodeConfig real) {
    FailoverRehearsal rehearsal = new FailoverRehearsal();
    THREADS.newThread(() -> rehearsal.run(real.forwardsToLeader())).start();
    return rehearsal.ended;
  }

  private void run(boolean forwards) {
    MutedThreads muted = new MutedThreads(THREAD_PREFIX, Fatal.LOGGER_NAME);
    Closeable nodes = () -> loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    try (muted;
        nodes) {
      startNode(PORTS.get(2), forwards);
      startNode(PORTS.get(1), forwards);
      Runnable stopLeader = startNode(PORTS.get(0), forwards);
      writeUntilConfirmed(HttpMethod.PUT, KEY_PATH + "?w=all", "");
      writeUntilConfirmed(HttpMethod.POST, "/v1/batch", BATCH);
      stopLeader.run();
      writeUntilConfirmed(HttpMethod.PUT, KEY_PATH, "");
    } catch (Exception | LinkageError failure) {
      LOG.debug(
          "the failover rehearsal did not finish, so the first failover may be slower", failure);
    } finally {
      ended.complete(null);
    }
  }

  private void abandonIfCancelled() {
    if (ended.isCancelled()) {
      throw new CancellationException("the node cannot wait longer");
    }
  }

  /** Returns the action that stops the node. */
  private Runnable startNode(int port, boolean forwards) throws InvalidVariableException {
    abandonIfCancelled();
    String url = url(port);
    String cluster = String.join(",", PORTS.stream().map(FailoverRehearsal::url).toList());
    // Nothing opens the default data directory.
    Map<String, String> variables =
        Map.of("CLUSTER_URLS", cluster, "NODE_URL", url, "LEASE_MS", "300");
    NodeConfig config = NodeConfig.read(new Environment(variables));
    Identity identity =
        new Identity(
            url,
            url,
            /* isGuessed= */ false,
            url,
            config.clusterUrls(),
            "local",
            port,
            System.nanoTime());
    HttpServer http =
        new HttpServer(
            config.http(), NodeMemory.unlimited(), Credentials.UNSECURED, connections, forwards);
    http.bind(loop, InProcessChannels.Server.class, HOST, port).syncUninterruptibly();
    NodeDriver driver =
        new NodeDriver(
            identity,
            loop,
            InProcessChannels.Client.class,
            CoreSettings.of(
                config, port, 0, () -> true, url, MachineClock.of(null), new SecureRandom()),
            Credentials.UNSECURED,
            Failover.configured(true),
            NodeRuntime.emptyState(config),
            Persistence.NOTHING,
            config.settings(),
            config.linkConnections(),
            port,
            role -> {
              http.serve(role);
              // Clients reach a new leader before it serves.
              send(HttpMethod.PUT, port, KEY_PATH, "");
              send(HttpMethod.GET, port, KEY_PATH, "");
              send(HttpMethod.GET, port, "/v1/status", "");
            },
            failure -> bug = failure);
    driver.start().toCompletableFuture().join();
    new CloneCheck(identity, driver::unreachedUrl, connections, loop, reason -> {}).checkNow(url);
    return () -> {
      http.stop();
      driver.stop();
    };
  }

  private void writeUntilConfirmed(HttpMethod method, String target, String body) throws Exception {
    for (int attempt = 0; ; attempt++) {
      abandonIfCancelled();
      if (bug != null) {
        throw new ExecutionException(bug);
      }
      var status = send(method, PORTS.get(attempt % PORTS.size()), target, body);
      // A cancellation also ends this wait, with an exception.
      if (CompletableFuture.anyOf(status, ended).get().equals(HttpResponseStatus.OK)) {
        return;
      }
      Thread.sleep(RETRY_MILLIS);
    }
  }

  private CompletableFuture<HttpResponseStatus> send(
      HttpMethod method, int port, String target, String body) {
    CompletableFuture<HttpResponseStatus> status = new CompletableFuture<>();
    new InternalRequest(method, target, body, (code, response) -> status.complete(code))
        .send(url(port), connections, loop);
    return status;
  }

  private static String url(int port) {
    return "http://" + HOST + ":" + port;
  }
}
