package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.role.PromotionOutcome;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Reached;
import io.quorate.core.store.Store;
import io.quorate.replication.api.EventTexts;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.LeaderSearch;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.SnapshotStream;
import io.quorate.replication.api.StoreDigest;
import io.quorate.replication.api.Transition;
import io.quorate.replication.api.WatchStart;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the requests that do not depend on the node's role to the parts that handle them. */
final class LocalServices implements NodeServices {

  private final NodeDriver live;
  private final EventLoop loop;
  private final Node core;
  private final StateExport export;
  private final InjectedFaults faults;

  LocalServices(NodeDriver live, StateExport export) {
    this.live = live;
    this.loop = live.loop();
    this.core = live.core();
    this.export = export;
    this.faults = new InjectedFaults(loop, core.store(), live.links());
  }

  @Override
  public CompletionStage<ReplicationResponse> onReplication(
      String path, @Nullable String formats, @Nullable String cluster, ByteBuf body) {
    return live.requests().answer(path, formats, cluster, body);
  }

  @Override
  public CompletionStage<Transition> promote(boolean force, long timeoutNanos) {
    CompletableFuture<Transition> ended = new CompletableFuture<>();
    loop.execute(
        () -> {
          long now = System.nanoTime();
          core.promote(
              force,
              now + timeoutNanos,
              outcome -> {
                live.note();
                ended.complete(transition(outcome));
              },
              now);
          live.note();
        });
    return ended;
  }

  private Transition transition(PromotionOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE ->
          new Transition.Done(
              live.identity().id(),
              outcome.epochState().leadership().epoch(),
              outcome.epochState().base(),
              outcome.epochState().unclean());
      case REFUSED -> new Transition.Refused(outcome.reason(), outcome.grants(), outcome.needed());
      case TIMED_OUT -> new Transition.TimedOut(outcome.reason());
    };
  }

  @Override
  public CompletableFuture<Reached> awaitVersion(Revision token, long timeoutNanos) {
    CompletableFuture<Reached> ended = new CompletableFuture<>();
    long deadline = System.nanoTime() + timeoutNanos;
    loop.execute(() -> awaitVersion(token, deadline, ended));
    return ended;
  }

  private void awaitVersion(Revision token, long deadlineNanos, CompletableFuture<Reached> ended) {
    if (ended.isCancelled()) {
      return;
    }
    Runnable cancel = core.awaitVersion(token, deadlineNanos, ended::complete, System.nanoTime());
    ended.whenComplete(
        (reached, failure) -> {
          if (ended.isCancelled()) {
            loop.execute(cancel);
          }
        });
  }

  @Override
  public boolean isLastResort() {
    return live.publisher().isLastResort();
  }

  @Override
  public LeaderSearch leaderSearch() {
    return live.publisher().leaderSearch();
  }

  @Override
  public SnapshotStream snapshot() {
    return export.stream();
  }

  @Override
  public <T> CompletionStage<T> readOnEventLoop(Function<Store, T> read) {
    return live.onLoop(() -> read.apply(core.store()));
  }

  @Override
  public CompletionStage<StoreDigest> digest() {
    return live.digests().digest(live.identity().id());
  }

  @Override
  public CompletionStage<WatchStart> watch(
      @Nullable Revision after, Key prefix, long heartbeatNanos, EventTexts texts) {
    return live.watches().begin(after, prefix, heartbeatNanos, texts);
  }

  @Override
  public CompletionStage<Void> cut(HttpUrl to, boolean nowCut) {
    return faults.cut(to, nowCut);
  }

  @Override
  public CompletionStage<Boolean> alter(Key key, Alteration alteration) {
    return faults.alter(key, alteration);
  }
}
