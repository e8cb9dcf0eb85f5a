package io.quorate.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.store.FaultInjector;
import io.quorate.core.store.Store;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.events.Event;
import io.quorate.events.NodeHistory;
import io.quorate.peer.convergence.StoreDigest;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.MemberDirectory;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeServices.Alteration;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.WatchStart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stubs a node's services, and records the calls. */
public class TestNode implements NodeServices {

  private final Supplier<Store> store;

  public volatile @Nullable String clusterId;

  /** Simulates work that the event loop does before {@link #readOnEventLoop} runs. */
  public Runnable beforeEventLoopRead = () -> {};

  /** The number of calls of {@link #readOnEventLoop}. */
  public int eventLoopReads;

  /** Incomplete while the node's loop is behind with the work of other loops. */
  public CompletableFuture<Boolean> nextIteration = CompletableFuture.completedFuture(true);

  CompletionStage<StoreDigest> digest =
      CompletableFuture.completedFuture(new StoreDigest("n0", 6, 7, 3, "abcd"));

  /** The status that {@link #onReplication} responds with. */
  int replicationStatus = 200;

  /** The number of calls of {@link #onReplication}. */
  public int replications;

  /** {@link #onReplication} responds once this completes. */
  CompletableFuture<Void> persisted = CompletableFuture.completedFuture(null);

  /** The recorded calls of {@link #promote}, and its stubbed result. */
  public final List<String> promotions = new ArrayList<>();

  public CompletionStage<ClusterChangeResult> promotion = new CompletableFuture<>();

  public SnapshotStream snapshot = new TestSnapshot();

  /** The recorded calls of {@link #awaitVersion}, and its stubbed result. */
  public final List<String> awaited = new ArrayList<>();

  public CompletableFuture<VersionWaitOutcome> reached = new CompletableFuture<>();

  /** The recorded calls of {@link #watch}, and the stream that it returns. */
  public final List<String> watches = new ArrayList<>();

  public final TestWatch watch = new TestWatch();
  WatchStart watchStart = new WatchStart.Started(watch, new Revision(3, 16), new Revision(3, 16));

  public final TestLeaderSearch leaderSearch = new TestLeaderSearch();

  public final TestMembers members = new TestMembers();

  public NodeHistory history = new NodeHistory("n0", 0, List.of(), List.of(), List.of());

  TestNode(Supplier<Store> store) {
    this.store = store;
  }

  @Override
  public CompletionStage<?> awaitNextIteration() {
    return nextIteration;
  }

  @Override
  public <T> CompletionStage<T> readOnEventLoop(Function<Store, T> read) {
    eventLoopReads++;
    beforeEventLoopRead.run();
    return CompletableFuture.completedFuture(read.apply(store.get()));
  }

  @Override
  public void record(Event event) {}

  @Override
  public @Nullable String clusterId() {
    return clusterId;
  }

  @Override
  public LeaderSearch leaderSearch() {
    return leaderSearch;
  }

  @Override
  public CompletionStage<StoreDigest> digest() {
    return digest;
  }

  /** Responds with the path, the length of the body, and the same cluster header. */
  @Override
  public CompletionStage<ReplicationResponse> onReplication(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    replications++;
    String echo = path + " " + body.readableBytes();
    body.release();
    return persisted.thenApply(
        done ->
            new ReplicationResponse(
                replicationStatus,
                Unpooled.copiedBuffer(echo, StandardCharsets.UTF_8),
                cluster,
                null));
  }

  @Override
  public boolean isLeaderlessWithData() {
    return false;
  }

  @Override
  public CompletionStage<ClusterChangeResult> promote(boolean force, long timeoutNanos) {
    promotions.add(force + " " + timeoutNanos);
    return promotion;
  }

  @Override
  public CompletableFuture<VersionWaitOutcome> awaitVersion(
      Revision revision, long timeoutNanos, long requestBytes) {
    awaited.add(revision + " " + timeoutNanos);
    return reached;
  }

  @Override
  public CompletionStage<WatchStart> watch(
      @Nullable Revision after, WatchedKeys keys, long heartbeatNanos, EventTexts texts) {
    watches.add(after + " " + keys.commonPrefix() + " " + heartbeatNanos);
    return CompletableFuture.completedFuture(watchStart);
  }

  @Override
  public MemberDirectory memberDirectory() {
    return members;
  }

  @Override
  public CompletionStage<NodeHistory> history(long windowMillis) {
    return CompletableFuture.completedFuture(history);
  }

  @Override
  public SnapshotStream snapshot() {
    return snapshot;
  }

  @Override
  public CompletionStage<Boolean> alter(Key key, Alteration alteration) {
    return CompletableFuture.completedFuture(
        alteration == Alteration.BYTE
            ? FaultInjector.flipByte(store.get(), key)
            : FaultInjector.raiseVersion(store.get(), key));
  }

  @Override
  public CompletionStage<Void> cut(HttpUrl to, boolean nowCut) {
    throw new UnsupportedOperationException();
  }
}
