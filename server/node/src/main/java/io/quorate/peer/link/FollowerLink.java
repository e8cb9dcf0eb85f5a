package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.access.TlsFailure;
import io.quorate.cluster.Failover;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.metrics.DurationCounts;
import io.quorate.peer.connect.ConnectionFailure;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplicationFormat.HeartbeatMessage;
import io.quorate.peer.format.ReplyFormat;
import io.quorate.peer.format.ReplyFormat.Kind;
import io.quorate.peer.link.LinkPool.Stream;
import io.quorate.process.Fatal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link from a leader or candidate to another node: sends requests, and passes the replies to
 * the core. Owned by the core's loop.
 */
public final class FollowerLink {

  /** Has its released name, which JSON logs show and operators' filters may match. */
  private static final Logger LOG =
      LoggerFactory.getLogger("io.quorate.replication.link.FollowerLink");

  private static final long CLOSED = -1;

  /** Receives a reply and its arrival time. */
  private interface ReplyHandler<R extends Reply> {
    void handle(R reply, long nowNanos);
  }

  private final int follower;
  private final HttpUrl url;
  private final EventLoop loop;
  private final Node core;
  private final LinkPool pool;
  private final InjectedDelay delay;
  private final NetworkRoundTrip networkRoundTrip = new NetworkRoundTrip();
  private final Pinger pinger;
  private final SendWindow window;
  private final BatchSender batches;
  private final Failover failover;
  private final long timeoutNanos;

  /** The chunks that wait for their injected delay, in order. */
  private final ArrayDeque<SnapshotChunk> delayedChunks = new ArrayDeque<>();

  private long session = 1;
  private String nodeId;
  private @Nullable String advertiseUrl;
  private long sentBytes;

  /** The next reply reuses its unchanged parts. */
  private ReplyFormat.SentReply<?> lastReply = ReplyFormat.NONE;

  /** Called after each response to a batch, with the time. */
  private LongConsumer responseListener = nowNanos -> {};

  /** Why the follower does not reply; null when it does. */
  private @Nullable String loss;

  /**
   * Whether {@link #loss} is a conflict of cluster or node identity, of releases or of
   * certificates.
   */
  private boolean foreign;

  /** Whether {@link #loss} is that the follower loads its data. */
  private boolean starting;

  FollowerLink(
      int follower,
      HttpUrl url,
      String nodeId,
      EventLoop loop,
      Node core,
      Supplier<LeaderHandle> leading,
      LinkPool pool,
      BatchEncoder encoder,
      InjectedDelay delay,
      int connections,
      FlushScheduler turns,
      SenderPriority precedence,
      Failover failover,
      long timeoutNanos) {
    this.follower = follower;
    this.url = url;
    this.loop = loop;
    this.core = core;
    this.pool = pool;
    this.delay = delay;
    this.pinger = new Pinger(pool, networkRoundTrip, timeoutNanos);
    this.window = new SendWindow(networkRoundTrip, delay, connections);
    this.batches =
        new BatchSender(
            turns,
            leading,
            encoder,
            delay,
            window,
            this::sendBatch,
            this::couldNotSend,
            precedence);
    this.failover = failover;
    this.timeoutNanos = timeoutNanos;
    this.nodeId = nodeId;
  }

  /** The follower's id, or the host and port of its URL until the follower has sent its id. */
  public String nodeId() {
    return nodeId;
  }

  /** Where clients reach the follower; null until it has reported that. */
  public @Nullable String advertiseUrl() {
    return advertiseUrl;
  }

  /** Why the follower does not reply; null when it does. */
  public @Nullable String failure() {
    return loss;
  }

  /** Whether the follower's latest response was that it loads its data. */
  public boolean isStarting() {
    return starting && loss != null;
  }

  /**
   * The node's identity conflict or TLS failure, beginning with its address; null if there is none.
   */
  public @Nullable String conflict() {
    return foreign && loss != null ? url.authority() + " " + loss : null;
  }

  public HttpUrl url() {
    return url;
  }

  public InjectedDelay delay() {
    return delay;
  }

  /** Bytes of requests on this link since its creation. */
  public long sentBytes() {
    return sentBytes;
  }

  /** Round trips of the batches sent on this link since the leadership began. */
  public RoundTrip roundTrip() {
    return batches.roundTrip();
  }

  /** The same round trips, in buckets. */
  public DurationCounts roundTrips() {
    return batches.roundTrips();
  }

  /** The round trip of the network alone; 0 until it is measured. */
  public long networkRoundTripNanos() {
    return networkRoundTrip.nanos();
  }

  int maxChunksInFlight() {
    return window.maxChunks();
  }

  /**
   * Drops all writes and chunks. Connections without any stay open, which saves their handshakes.
   */
  void openSession(long newSession) {
    session = newSession;
    if (batches.hasBatchInFlight()) {
      pool.abort(Stream.DATA);
    }
    pool.abort(Stream.SNAPSHOT);
    batches.reset();
    delayedChunks.clear();
  }

  /** Closes all connections: new ones resolve the follower's name again. */
  void disconnect() {
    pool.closeAll();
    window.setProxied(false);
  }

  void append(ProcessIdentity process, List<Mutation> write) {
    batches.append(process, write);
  }

  /** Sets a listener that receives the time of each response to a batch. */
  public void setResponseListener(LongConsumer listener) {
    responseListener = listener;
  }

  private void sendBatch(ByteBuf body, BatchSender.Progress progress) {
    pinger.onBatch();
    post(
        window.isProxied() ? Stream.NONE : Stream.DATA,
        ReplicationFormat.APPEND,
        body,
        progress::sent,
        Kind.APPEND,
        (reply, now) -> {
          core.peers().onAppendReply(follower, reply, now);
          responseListener.accept(now);
          progress.onResponse(now);
        });
  }

  void heartbeat(long heartbeatNumber, HeartbeatMessage message) {
    post(
        Stream.CONTROL,
        ReplicationFormat.HEARTBEAT,
        body -> ReplicationFormat.writeHeartbeat(body, message),
        Kind.HEARTBEAT,
        (reply, now) -> {
          if (!core.role().isLeader()) {
            ElectionLog.onProbeReply(nodeId, reply);
          }
          core.peers().onHeartbeatReply(follower, heartbeatNumber, reply, now);
        });
  }

  void requestVote(long number, VoteRequest request) {
    ElectionLog.onVoteRequested(nodeId, request);
    post(
        Stream.CONTROL,
        ReplicationFormat.VOTE,
        body -> ReplicationFormat.writeVoteRequest(body, request),
        Kind.VOTE,
        (reply, now) -> {
          ElectionLog.onVoteReply(nodeId, request, reply);
          core.peers().onVoteReply(follower, number, reply, now);
        });
  }

  void pull(long number, Pull pull) {
    try {
      ByteBuf body = ByteBufAllocator.DEFAULT.buffer();
      ReplicationFormat.writePull(body, pull);
      sentBytes += body.readableBytes();
      pool.send(Stream.DATA, ReplicationFormat.PULL, body, new PullExchange(number));
    } catch (RuntimeException | OutOfMemoryError noBuffer) {
      couldNotSend(noBuffer);
    }
  }

  void invite(Leadership ending) {
    ElectionLog.onInvited(nodeId);
    post(
        Stream.CONTROL,
        ReplicationFormat.INVITE,
        body -> ReplicationFormat.writeInvite(body, ending),
        Kind.PLAIN,
        core.peers()::onTimeoutNowReply);
  }

  /** A chunk is delayed like a mutation, but overtakes no other. */
  void snapshot(SnapshotChunk chunk) {
    delayedChunks.add(chunk);
    long requestSession = session;
    loop.schedule(
        () -> {
          if (requestSession == session) {
            sendChunk(delayedChunks.remove());
          }
        },
        delay.isOn() ? delay.drawNanos() : 0,
        TimeUnit.NANOSECONDS);
  }

  private void sendChunk(SnapshotChunk chunk) {
    // The single chunk with which a follower enters an epoch should not wait for a handshake.
    post(
        chunk.number() == 0 && chunk.last() ? Stream.DATA : Stream.SNAPSHOT,
        ReplicationFormat.SNAPSHOT,
        body -> ReplicationFormat.writeSnapshot(body, chunk),
        Kind.PLAIN,
        (reply, now) -> core.peers().onSnapshotReply(follower, chunk, reply, now));
  }

  private <R extends Reply> void post(
      Stream stream, String path, Consumer<ByteBuf> writer, Kind<R> kind, ReplyHandler<R> onReply) {
    try {
      ByteBuf body = ByteBufAllocator.DEFAULT.buffer();
      writer.accept(body);
      post(stream, path, body, FollowerLink::notMeasured, kind, onReply);
    } catch (RuntimeException | OutOfMemoryError noBuffer) {
      couldNotSend(noBuffer);
    }
  }

  private <R extends Reply> void post(
      Stream stream,
      String path,
      ByteBuf body,
      Runnable sent,
      Kind<R> kind,
      ReplyHandler<R> onReply) {
    sentBytes += body.readableBytes();
    pool.send(
        stream,
        path,
        body,
        new ReplyExchange<>(ReplicationFormat.isElectionRequest(path), sent, kind, onReply));
  }

  private void onLost(long requestSession, Throwable cause) {
    // The core itself ends a session, and must not be called back in the middle of that step.
    if (requestSession != session || session == CLOSED) {
      return;
    }
    if (core.failStop().isInStep()) {
      // A write to a closed connection fails at once, while the core is still sending.
      couldNotSend(cause);
      return;
    }
    Optional<String> tls = TlsFailure.describe(cause).map(failure -> "is unreachable: " + failure);
    String message = tls.orElse(ConnectionFailure.describe(cause));
    foreign = cause instanceof ForeignNodeException || tls.isPresent();
    starting = cause instanceof NodeStartingException;
    String problem = foreign || starting ? message : "is unreachable: " + message;
    if (foreign && !problem.equals(loss)) {
      LOG.warn("follower {} {}", nodeId, problem);
    } else if (loss == null || (starting && !problem.equals(loss))) {
      LOG.info("follower {} {}", nodeId, problem);
    } else {
      LOG.debug("follower {} {}", nodeId, problem);
    }
    loss = problem;
    core.peers().onRequestFailed(follower, requestSession, System.nanoTime());
  }

  /**
   * Treats a request that could not be sent as lost, once the core has finished its current step.
   */
  private void couldNotSend(Throwable cause) {
    Fatal.check(cause);
    long requestSession = session;
    loop.execute(() -> onLost(requestSession, cause));
  }

  private @Nullable String conflict(@Nullable String header, Reply reply) {
    if (header == null) {
      return "sends no cluster header: check the proxy in between";
    }
    Optional<ClusterHeader> responder = ClusterHeader.parse(header);
    return responder.isEmpty()
        ? "sends a malformed cluster header: check the proxy in between"
        : core.guard().checkResponse(follower, responder.get(), reply);
  }

  /** Only batches measure when they were sent. */
  private static void notMeasured() {}

  /** A request of the core, which belongs to the session in which it was made. */
  private abstract class CoreExchange implements LinkConnectionHandler.Exchange {
    final long requestSession = session;

    @Override
    public long timeoutNanos() {
      return timeoutNanos;
    }

    @Override
    public void onProgress(long nowNanos) {
      if (requestSession == session) {
        core.peers().onTransferProgress(follower, nowNanos);
      }
    }
  }

  /** A request to which the follower responds with a {@link Reply}. */
  private final class ReplyExchange<R extends Reply> extends CoreExchange {
    private final boolean checksCluster;
    private final Runnable sent;
    private final Kind<R> kind;
    private final ReplyHandler<R> onReply;

    ReplyExchange(boolean checksCluster, Runnable sent, Kind<R> kind, ReplyHandler<R> onReply) {
      this.checksCluster = checksCluster;
      this.sent = sent;
      this.kind = kind;
      this.onReply = onReply;
    }

    @Override
    public void sent() {
      sent.run();
    }

    @Override
    public void onResponse(LinkResponse response) {
      if (response.isFromStartingNode()) {
        failed(new NodeStartingException());
        return;
      }
      int status = response.status();
      ReplyFormat.SentReply<R> message;
      try {
        if (status == Formats.UNSUPPORTED_STATUS) {
          failed(new ForeignNodeException(Formats.read(response.body()).incompatibility()));
          return;
        }
        message = ReplyFormat.read(response.body(), kind, lastReply);
        lastReply = message;
      } catch (CorruptedFrameException notAReply) {
        String reason =
            switch (status) {
              case 413 -> "its heap is too small for the next value";
              case 400 -> "it cannot read the request";
              case 401 -> "it rejects this node's credentials: check TLS_CA and CLUSTER_TOKEN";
              case 426 -> "it accepts only TLS, and this node has no TLS_CERT";
              default -> "responded with " + status + " and no valid reply";
            };
        onLost(requestSession, new IllegalStateException(reason, notAReply));
        return;
      }
      if (session == CLOSED) {
        return;
      }
      String conflict =
          checksCluster
              ? core.failStop().call(() -> conflict(response.cluster(), message.reply()))
              : null;
      if (conflict != null) {
        onLost(requestSession, new ForeignNodeException(conflict));
        return;
      }
      nodeId = message.nodeId();
      if (response.proxied()) {
        window.setProxied(true);
      }
      if (loss != null) {
        LOG.info("follower {} is reachable again", nodeId);
        loss = null;
      }
      long now = System.nanoTime();
      if (message.reply() instanceof HeartbeatReply reply && reply.machine().diskSpeed().isSlow()) {
        pool.onTransferProgress(now); // the node is alive, and other requests wait for its disk
      }
      if (message.advertiseUrl() != null) {
        advertiseUrl = message.advertiseUrl();
      }
      core.peers().onClusterTime(message.reply(), message.sentMillis(), now);
      if (message.reply().hasIntactData()) { // a new node does not have its cluster's setting yet
        failover.adoptIfUnset(message.automaticFailover());
      }
      onReply.handle(message.reply(), now);
    }

    @Override
    public void failed(Throwable cause) {
      onLost(requestSession, cause);
    }
  }

  /** A request for a part of what the node holds. */
  private final class PullExchange extends CoreExchange {
    private final long number;

    PullExchange(long number) {
      this.number = number;
    }

    @Override
    public void onResponse(LinkResponse response) {
      SnapshotChunk chunk;
      try {
        chunk = response.status() == 200 ? ReplicationFormat.readSnapshot(response.body()) : null;
      } catch (CorruptedFrameException notAChunk) {
        failed(new IllegalStateException("responded to a pull without a chunk", notAChunk));
        return;
      }
      if (session != CLOSED) {
        core.peers().onPullReply(follower, number, chunk, System.nanoTime());
      }
    }

    @Override
    public void failed(Throwable cause) {
      onLost(requestSession, cause);
    }
  }

  /** Sends a request that is not part of replication, and returns a copy of the response body. */
  public CompletableFuture<byte[]> request(String path, ByteBuf body) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    pool.send(Stream.NONE, path, body, new RawExchange(result));
    return result;
  }

  /** Fails the requests that have waited too long, and pings a follower that is not lost. */
  void tick(long nowNanos) {
    pool.expire(nowNanos);
    if (loss == null && session != CLOSED) {
      pinger.tick(nowNanos);
    }
  }

  void onPaused(long pausedNanos, long nowNanos) {
    pool.onPaused(pausedNanos, nowNanos);
  }

  /** Cuts or restores the link. */
  void cut(boolean nowCut) {
    pool.cut(nowCut);
  }

  /** Sends nothing more, and ignores all replies. */
  void close() {
    session = CLOSED;
    batches.reset();
    pool.closeAll();
  }
}
