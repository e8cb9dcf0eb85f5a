package io.quorate.peer.convergence;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.process.Background;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Digests of what a node holds, computed from the stored bytes on a thread of their own. */
public final class Digests {

  private final EventLoop loop;
  private final Node core;
  private final Background background = new Background("digest");

  public Digests(EventLoop loop, Node core) {
    this.loop = loop;
    this.core = core;
  }

  /** Computes the digest for a client. */
  public CompletionStage<StoreDigest> digest(String nodeId) {
    return sums()
        .thenApply(
            sums ->
                new StoreDigest(
                    nodeId, sums.appliedVersion(), sums.lastVersion(), sums.keys(), sums.digest()));
  }

  /** Responds to a leader that compares digests. */
  public CompletionStage<ReplicationResponse> serveSums() {
    return sums().thenApply(sums -> ok(body -> DigestFormat.writeSums(body, sums)));
  }

  private static ReplicationResponse ok(Consumer<ByteBuf> writer) {
    ByteBuf body = ByteBufAllocator.DEFAULT.buffer();
    writer.accept(body);
    return new ReplicationResponse(200, body);
  }

  /** The loop reads the applied version before the store is read, and the last version after it. */
  private CompletionStage<BucketSums> sums() {
    return CompletableFuture.supplyAsync(this::begin, loop)
        .thenCompose(
            start ->
                background
                    .call(() -> StoreDigester.of(core.store()))
                    .thenApplyAsync(digester -> end(start, digester), loop));
  }

  /** The state before the store was read. */
  private record StartState(Leadership leadership, long appliedVersion) {}

  private StartState begin() {
    return new StartState(core.state().epochState().leadership(), core.state().appliedVersion());
  }

  private BucketSums end(StartState start, StoreDigester digester) {
    boolean same = core.state().epochState().leadership().equals(start.leadership());
    return BucketSums.of(
        same ? start.leadership() : Leadership.NONE,
        digester,
        start.appliedVersion(),
        core.state().lastVersion());
  }
}
