package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.quorate.cluster.HttpUrl;
import io.quorate.core.Node;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.WatchedKeys;
import io.quorate.core.store.FaultInjector;
import io.quorate.core.store.Store;
import io.quorate.core.view.PromotionOutcome;
import io.quorate.core.view.VersionWaitOutcome;
import io.quorate.events.Event;
import io.quorate.events.NodeHistory;
import io.quorate.peer.convergence.StoreDigest;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.MemberDirectory;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.WatchStart;
import io.quorate.replication.export.StateExport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Delegates the requests that do not depend on the node's role. */
final class LocalServices implements NodeServices {

  private final NodeDriver driver;
  private final EventLoop loop;
  private final Node core;
  private final StateExport export;

  LocalServices(NodeDriver driver, StateExport export) {
    this.driver = driver;
    this.loop = driver.loop();
    this.core = driver.core();
    this.export = export;
  }

  @Override
  public CompletionStage<ReplicationResponse> onReplication(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    return driver.requests().dispatch(path, formats, cluster, body);
  }

  @Override
  public @Nullable String clusterId() {
    return driver.clusterId();
  }

  @Override
  public void onReplicationProgress() {
    if (!loop.isShuttingDown()) {
      loop.execute(() -> core.peers().onIncomingTransfer(System.nanoTime()));
    }
  }

  @Override
  public CompletionStage<ClusterChangeResult> promote(boolean force, long timeoutNanos) {
    CompletableFuture<ClusterChangeResult> result = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          core.operator()
              .promote(
                  force,
                  now + timeoutNanos,
                  outcome -> {
                    driver.refreshRole();
                    result.complete(toResult(outcome));
                  },
                  now);
          driver.refreshRole();
        });
    return result;
  }

  private ClusterChangeResult toResult(PromotionOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE ->
          new ClusterChangeResult.Promoted(
              driver.identity().id(),
              outcome.epochState().leadership().epoch(),
              outcome.epochState().startVersion(),
              outcome.epochState().unclean());
      case REFUSED ->
          new ClusterChangeResult.Refused(
              FollowerFacade.knowsNoCluster(driver, core.state().membership())
                  ? outcome.reason() + "; " + HealthProblem.NO_CLUSTER_REMEDY
                  : outcome.reason(),
              outcome.votes(),
              outcome.needed());
      case TIMED_OUT -> new ClusterChangeResult.TimedOut(outcome.reason());
    };
  }

  @Override
  public CompletableFuture<VersionWaitOutcome> awaitVersion(
      Revision revision, long timeoutNanos, long requestBytes) {
    CompletableFuture<VersionWaitOutcome> result = new CompletableFuture<>();
    long deadline = System.nanoTime() + timeoutNanos;
    loop.execute(() -> awaitVersion(revision, deadline, requestBytes, result));
    return result;
  }

  private void awaitVersion(
      Revision revision,
      long deadlineNanos,
      long requestBytes,
      CompletableFuture<VersionWaitOutcome> result) {
    if (result.isCancelled()) {
      return;
    }
    Runnable cancel =
        core.clients()
            .awaitVersion(
                revision, deadlineNanos, requestBytes, result::complete, System.nanoTime());
    result.whenComplete(
        (reached, failure) -> {
          if (result.isCancelled()) {
            loop.execute(cancel);
          }
        });
  }

  @Override
  public boolean isLeaderlessWithData() {
    return driver.publisher().isLeaderlessWithData();
  }

  @Override
  public LeaderSearch leaderSearch() {
    return driver.publisher().leaderSearch();
  }

  @Override
  public MemberDirectory memberDirectory() {
    return driver.knownMembers();
  }

  @Override
  public CompletionStage<NodeHistory> history(long windowMillis) {
    return driver.onLoop(() -> driver.recorder().history(windowMillis));
  }

  @Override
  public void record(Event event) {
    if (loop.inEventLoop()) {
      driver.recorder().log().add(event);
    } else if (!loop.isShuttingDown()) {
      loop.execute(() -> driver.recorder().log().add(event));
    }
  }

  @Override
  public SnapshotStream snapshot() {
    return export.stream();
  }

  @Override
  public <T> CompletionStage<T> readOnEventLoop(Function<Store, T> read) {
    return driver.onLoop(() -> read.apply(core.store()));
  }

  @Override
  public CompletionStage<?> awaitNextIteration() {
    EventLoop loop = driver.loop();
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    if (loop.inEventLoop()) {
      reached.complete(true);
    } else {
      // Ordinary tasks run for up to a second before the loop polls for I/O; a scheduled one waits.
      loop.execute(() -> loop.schedule(() -> reached.complete(true), 0, TimeUnit.NANOSECONDS));
    }
    return reached;
  }

  @Override
  public CompletionStage<StoreDigest> digest() {
    return driver.digests().digest(driver.identity().id());
  }

  @Override
  public CompletionStage<WatchStart> watch(
      @Nullable Revision after, WatchedKeys keys, long heartbeatNanos, EventTexts texts) {
    return driver.watches().begin(after, keys, heartbeatNanos, texts);
  }

  @Override
  public CompletionStage<Void> cut(HttpUrl to, boolean nowCut) {
    return CompletableFuture.runAsync(() -> driver.links().cut(to, nowCut), loop);
  }

  @Override
  public CompletionStage<Boolean> alter(Key key, Alteration alteration) {
    return readOnEventLoop(
        store ->
            switch (alteration) {
              case BYTE -> FaultInjector.flipByte(store, key);
              case VERSION -> FaultInjector.raiseVersion(store, key);
            });
  }
}
