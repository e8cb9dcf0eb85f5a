package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.cluster.Failover;
import io.quorate.cluster.Identity;
import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.peer.convergence.ComparisonFormat;
import io.quorate.peer.convergence.DigestFormat;
import io.quorate.peer.convergence.Digests;
import io.quorate.peer.convergence.LocalReplica;
import io.quorate.peer.format.ArrivalsFormat;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplicationFormat.HeartbeatMessage;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.peer.format.ReplyFormat;
import io.quorate.peer.format.ReplyFormat.SentReply;
import io.quorate.peer.link.ElectionLog;
import io.quorate.process.Fatal;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes other nodes' requests to the core's loop, and encodes its replies. */
final class PeerRequestDispatcher {

  private static final Logger LOG = LoggerFactory.getLogger(PeerRequestDispatcher.class);

  private final EventLoop loop;
  private final Node core;
  private final Identity identity;
  private final Consumer<LeaderInfo> onNewLeader;
  private final Consumer<LeaderInfo> onHeartbeat;
  private final Digests digests;
  private final LocalReplica localReplica;
  private final Runnable afterRequest;
  private final Failover failover;
  private final PeerProblems problems;
  private @Nullable CatchUpMonitor catchUp;

  /** The leader that last made contact; null before the first. Written by the loop. */
  private volatile @Nullable LeaderInfo leader;

  /** The last cluster header, as text and parsed. Cached because nearly all requests repeat it. */
  private String lastHeaderText = "";

  private @Nullable ClusterHeader lastHeader;

  /**
   * @param onNewLeader called when this node starts to follow another leader
   * @param onHeartbeat called after each heartbeat of the leader that this node follows
   * @param afterRequest called after each request to the core, which may have changed the state
   */
  PeerRequestDispatcher(
      EventLoop loop,
      Node core,
      Identity identity,
      Digests digests,
      LocalReplica localReplica,
      Consumer<LeaderInfo> onNewLeader,
      Consumer<LeaderInfo> onHeartbeat,
      Runnable afterRequest,
      Failover failover,
      PeerProblems problems) {
    this.problems = problems;
    this.loop = loop;
    this.core = core;
    this.identity = identity;
    this.onNewLeader = onNewLeader;
    this.onHeartbeat = onHeartbeat;
    this.digests = digests;
    this.localReplica = localReplica;
    this.afterRequest = afterRequest;
    this.failover = failover;
  }

  CompletionStage<ReplicationResponse> dispatch(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    if (path.equals(ReplicationFormat.PING)) {
      body.release();
      return empty(200);
    }
    if (loop.inEventLoop()) {
      return dispatchOnLoop(path, formats, cluster, body);
    }
    return CompletableFuture.supplyAsync(() -> dispatchOnLoop(path, formats, cluster, body), loop)
        .thenCompose(Function.identity());
  }

  private CompletionStage<ReplicationResponse> dispatchOnLoop(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    assert loop.inEventLoop();
    long now = System.nanoTime();
    try {
      Formats theirs = formats == null ? Formats.SUPPORTED : Formats.parse(formats);
      if (!theirs.isCompatible()) {
        return unsupported(theirs, now);
      }
      if (cluster == null) {
        problems.report(
            "a peer that contacted this node sends no cluster header: check the proxy in between",
            now);
        return empty(400);
      }
      ClusterHeader sender = parse(cluster);
      String conflict = checkCluster(sender);
      if (conflict != null) {
        return misdirected(conflict, now);
      }
      if (core.state().disk().isLost()) {
        // Its replies would wait for the disk forever.
        return misdirected("has lost files of its DATA_DIR: rebuild it", now);
      }
      Responder responder = new Responder(ReplicationFormat.isElectionRequest(path));
      switch (path) {
        case ReplicationFormat.HEARTBEAT -> {
          HeartbeatMessage message = ReplicationFormat.readHeartbeat(body);
          String wrongList =
              core.failStop()
                  .call(
                      () ->
                          core.guard()
                              .checkMembership(sender, message.leaderInfo().members(), now));
          if (wrongList != null) {
            return misdirected(wrongList, now);
          }
          responder.onDisconnect = onDisconnect(message.heartbeat().leadership());
          heartbeat(message, sender, responder, now);
        }
        case ReplicationFormat.APPEND ->
            core.peers().onAppend(ReplicationFormat.readAppend(body), responder, now);
        case ReplicationFormat.SNAPSHOT ->
            core.peers().onSnapshot(ReplicationFormat.readSnapshot(body), responder, now);
        case ReplicationFormat.VOTE ->
            vote(ReplicationFormat.readVoteRequest(body), responder, now);
        case ReplicationFormat.PULL ->
            core.peers().onPull(ReplicationFormat.readPull(body), responder::pulled, now);
        case ReplicationFormat.INVITE ->
            core.peers().onTimeoutNow(ReplicationFormat.readInvite(body), responder, now);
        case ArrivalsFormat.PATH -> {
          return arrivals();
        }
        case ComparisonFormat.RANGE -> {
          return localReplica.serve(ComparisonFormat.readRequest(body));
        }
        case ComparisonFormat.VERDICT -> {
          localReplica.accept(ComparisonFormat.readVerdict(body), now);
          return empty(200);
        }
        case DigestFormat.DIGESTS -> {
          return digests.serveSums();
        }
        default -> {
          return empty(404);
        }
      }
      afterRequest.run();
      return responder.response;
    } catch (CorruptedFrameException malformed) {
      return refused(malformed);
    } finally {
      body.release();
    }
  }

  private @Nullable String checkCluster(ClusterHeader sender) {
    try {
      return core.guard().checkRequest(sender);
    } catch (Throwable bug) {
      core.failStop().fail(bug);
      throw bug;
    }
  }

  private CompletionStage<ReplicationResponse> unsupported(Formats theirs, long now) {
    problems.report("a peer that contacted this node " + theirs.incompatibility(), now);
    ByteBuf ours = Unpooled.buffer();
    Formats.SUPPORTED.write(ours);
    return CompletableFuture.completedStage(
        new ReplicationResponse(Formats.UNSUPPORTED_STATUS, ours));
  }

  private ClusterHeader parse(String header) {
    if (lastHeader == null || !header.equals(lastHeaderText)) {
      lastHeader =
          ClusterHeader.parse(header)
              .orElseThrow(
                  () ->
                      new CorruptedFrameException(
                          "its header " + ClusterHeader.NAME + " is malformed"));
      lastHeaderText = header;
    }
    return lastHeader;
  }

  private CompletionStage<ReplicationResponse> misdirected(String conflict, long now) {
    problems.report("rejected a peer's request, because this node " + conflict, now);
    return CompletableFuture.completedStage(
        new ReplicationResponse(
            ReplicationResponse.MISDIRECTED,
            Unpooled.copiedBuffer(conflict, StandardCharsets.UTF_8)));
  }

  private CompletionStage<ReplicationResponse> arrivals() {
    ArrivalsFormat.Report report =
        new ArrivalsFormat.Report(core.arrivals().counts(), core.arrivals().overtakenKeys());
    return CompletableFuture.completedStage(
        new ReplicationResponse(
            200, ArrivalsFormat.write(ByteBufAllocator.DEFAULT.buffer(), report)));
  }

  private static CompletionStage<ReplicationResponse> empty(int status) {
    return CompletableFuture.completedStage(new ReplicationResponse(status, Unpooled.EMPTY_BUFFER));
  }

  private void heartbeat(
      HeartbeatMessage message, ClusterHeader sender, Responder onReply, long now) {
    LeaderInfo leaderInfo = message.leaderInfo().with(leader);
    Leadership leadership = message.heartbeat().leadership();
    core.peers()
        .onHeartbeat(message.heartbeat(), leaderInfo.address(), leaderInfo.members(), onReply, now);
    core.peers().onClusterTime(leadership, message.sentMillis(), now);
    problems.checkDisk(core.state().disk(), message.heartbeat(), now);
    core.failStop().run(() -> core.guard().onHeartbeat(sender, leadership));
    if (sender.isBlank() && core.state().isUninitialised()) {
      problems.checkCandidate(leaderInfo.id(), leaderInfo.members(), now);
    }
    boolean followed = !core.role().isLeader() && core.state().votedFor().equals(leadership);
    if (followed && leadership.epoch() > 0) {
      recordLeader(leaderInfo);
      onHeartbeat.accept(leaderInfo);
      if (catchUp != null && message.heartbeat() instanceof LeaderHeartbeat heartbeat) {
        catchUp.onHeartbeat(heartbeat, core.state(), now);
      }
    }
  }

  private void vote(VoteRequest request, Responder responder, long now) {
    Consumer<Reply> log = reply -> ElectionLog.onVoteDecided(request, reply);
    core.peers().onVoteRequest(request, log.andThen(responder), now);
  }

  void reportHeartbeatsTo(CatchUpMonitor monitor) {
    catchUp = monitor;
  }

  /** Reports to the core that a leader's connection has closed; null for a candidate's. */
  private @Nullable Runnable onDisconnect(Leadership leadership) {
    if (leadership.equals(Leadership.NONE)) {
      return null;
    }
    return () -> {
      if (!loop.isShuttingDown()) {
        LOG.debug("the connection for the heartbeats of leadership {} has closed", leadership);
        loop.execute(() -> core.peers().onDisconnected(leadership));
      }
    };
  }

  private void recordLeader(LeaderInfo leaderInfo) {
    failover.adoptFromLeader(leaderInfo.automaticFailover());
    LeaderInfo before = leader;
    leader = leaderInfo;
    if (before == null || !before.id().equals(leaderInfo.id())) {
      onNewLeader.accept(leaderInfo);
    }
  }

  private static CompletionStage<ReplicationResponse> refused(CorruptedFrameException malformed) {
    LOG.warn("rejected a peer's malformed request: {}", malformed.getMessage());
    return empty(400);
  }

  /** The leader that last made contact; null before the first. Any thread may call. */
  @Nullable LeaderInfo leader() {
    return leader;
  }

  /** Encodes the core's reply, which may come only once the log has persisted the data. */
  private final class Responder implements Consumer<Reply> {
    private final CompletableFuture<ReplicationResponse> response = new CompletableFuture<>();
    private final boolean isElectionRequest;
    private @Nullable Runnable onDisconnect;

    Responder(boolean isElectionRequest) {
      this.isElectionRequest = isElectionRequest;
    }

    @Override
    public void accept(Reply reply) {
      ByteBuf body = Unpooled.EMPTY_BUFFER;
      try {
        body = ByteBufAllocator.DEFAULT.buffer();
        respond(reply, body);
      } catch (RuntimeException | OutOfMemoryError failure) {
        fail(body, failure);
      }
    }

    private void respond(Reply reply, ByteBuf body) {
      long sentMillis = isElectionRequest ? core.clusterMillis(System.nanoTime()) : 0;
      ReplyFormat.write(
          body,
          new SentReply<>(
              reply,
              identity.id(),
              sentMillis,
              isElectionRequest ? failover.known() : null,
              isElectionRequest ? identity.advertiseUrl(core.state().membership()) : null));
      int status = reply.verdict() == Reply.Verdict.ACCEPTED ? 200 : 409;
      response.complete(
          new ReplicationResponse(
              status,
              body,
              isElectionRequest ? core.guard().responseHeader().text() : null,
              onDisconnect));
    }

    void pulled(@Nullable SnapshotChunk chunk) {
      if (chunk == null) {
        response.complete(new ReplicationResponse(409, Unpooled.EMPTY_BUFFER));
        return;
      }
      ByteBuf body = Unpooled.EMPTY_BUFFER;
      try {
        body = ByteBufAllocator.DEFAULT.buffer();
        ReplicationFormat.writeSnapshot(body, chunk);
        response.complete(new ReplicationResponse(200, body));
      } catch (RuntimeException | OutOfMemoryError failure) {
        fail(body, failure);
      }
    }

    /** Fails only this request. An exception that reached the calling core would stop the node. */
    private void fail(ByteBuf body, Throwable cause) {
      Fatal.check(cause);
      body.release();
      response.completeExceptionally(cause);
    }
  }
}
