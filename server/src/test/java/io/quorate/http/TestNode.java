package io.quorate.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Reached;
import io.quorate.core.store.Store;
import io.quorate.core.store.FaultInjector;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.StoreDigest;
import io.quorate.replication.api.Transition;
import io.quorate.replication.api.WatchStart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers for a node as the test says, and remembers what it was asked. */
public class TestNode implements NodeServices {

  private final Supplier<Store> store;

  /** What happens on the thread of the store's owner before {@link #readOnEventLoop} gets its turn there. */
  public Runnable beforeStill = () -> {};

  /** How often that was called. */
  public int stills;

  CompletionStage<StoreDigest> digest =
      CompletableFuture.completedFuture(new StoreDigest("n0", 6, 7, 3, "abcd"));

  /** What {@link #onReplication} answers with. */
  int replicationStatus = 200;

  /** How often it was called. */
  public int replications;

  /** What {@link #promote} was asked, and what it answers with. */
  public final List<String> promotions = new ArrayList<>();

  public CompletionStage<Transition> promotion = new CompletableFuture<>();

  public SnapshotStream snapshot = new TestSnapshot();

  /** What {@link #awaitVersion} was asked, and what it answers with. */
  public final List<String> awaited = new ArrayList<>();

  public CompletableFuture<Reached> reached = new CompletableFuture<>();

  /** What {@link #watch} was asked, and what it answers with. */
  public final List<String> watches = new ArrayList<>();

  public final TestWatch watch = new TestWatch();
  WatchStart watchStart = new WatchStart.Begun(watch, new Revision(3, 16));

  public final TestLeaderSearch leaderSearch = new TestLeaderSearch();

  TestNode(Supplier<Store> store) {
    this.store = store;
  }

  @Override
  public <T> CompletionStage<T> readOnEventLoop(Function<Store, T> read) {
    stills++;
    beforeStill.run();
    return CompletableFuture.completedFuture(read.apply(store.get()));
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
    String said = path + " " + body.readableBytes();
    body.release();
    return CompletableFuture.completedFuture(
        new ReplicationResponse(
            replicationStatus, Unpooled.copiedBuffer(said, StandardCharsets.UTF_8), cluster));
  }

  @Override
  public boolean isLastResort() {
    return false;
  }

  @Override
  public CompletionStage<Transition> promote(boolean force, long timeoutNanos) {
    promotions.add(force + " " + timeoutNanos);
    return promotion;
  }

  @Override
  public CompletableFuture<Reached> awaitVersion(Revision token, long timeoutNanos) {
    awaited.add(token + " " + timeoutNanos);
    return reached;
  }

  @Override
  public CompletionStage<WatchStart> watch(
      @Nullable Revision after, Key prefix, long heartbeatNanos, EventTexts texts) {
    watches.add(after + " " + prefix + " " + heartbeatNanos);
    return CompletableFuture.completedFuture(watchStart);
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
