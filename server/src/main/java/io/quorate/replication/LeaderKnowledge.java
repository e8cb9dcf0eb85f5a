package io.quorate.replication;

import static java.util.Comparator.comparingLong;

import io.netty.channel.EventLoop;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.Node;
import io.quorate.core.data.Membership;
import io.quorate.core.leader.Leader;
import io.quorate.replication.api.Identity;
import io.quorate.replication.api.LeaderSearch;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** What a node knows of the present leader, and the requests that wait for one. */
final class LeaderKnowledge implements LeaderSearch {

  private record Waiting(long deadlineNanos, CompletableFuture<Optional<LeaderAddress>> found) {}

  /** Beyond it, requests are refused at once. */
  private static final int MOST_WAITING = 100_000;

  /** Times are compared by their distance from it, because they may overflow. */
  private static final long STARTED_NANOS = System.nanoTime();

  private final EventLoop loop;
  private final Identity identity;

  /** Null while no leader is known. Written by the loop, like {@link #promising}. */
  private volatile @Nullable LeaderAddress found;

  private volatile boolean promising;

  /** The first to end first. Owned by the loop. */
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(comparingLong(one -> one.deadlineNanos() - STARTED_NANOS));

  LeaderKnowledge(EventLoop loop, Identity identity) {
    this.loop = loop;
    this.identity = identity;
  }

  /** Updates what other threads read, and ends the waits that are over. Runs on the loop. */
  void note(Node core, long nowNanos) {
    promising = core.view().expectsLeader();
    found = find(core);
    endWaits(nowNanos);
  }

  private @Nullable LeaderAddress find(Node core) {
    Leader leading = core.leader();
    if (leading != null) {
      Membership members = core.state().membership();
      return promising && !leading.servingState().isServing()
          ? null
          : new LeaderAddress(
              identity.advertiseUrl(), members == null ? null : members.urls().get(members.self()));
    }
    return core.view().leaderAddress().orElse(null);
  }

  private void endWaits(long nowNanos) {
    LeaderAddress known = found;
    boolean over = known != null || !promising;
    for (Waiting first = waiting.peek();
        first != null && (over || first.deadlineNanos() - nowNanos <= 0);
        first = waiting.peek()) {
      waiting.remove();
      first.found().complete(Optional.ofNullable(known));
    }
  }

  @Override
  public Optional<LeaderAddress> found() {
    return Optional.ofNullable(found);
  }

  @Override
  public boolean isPromising() {
    return promising;
  }

  @Override
  public CompletionStage<Optional<LeaderAddress>> await(long timeoutNanos) {
    long deadline = System.nanoTime() + timeoutNanos;
    CompletableFuture<Optional<LeaderAddress>> awaited = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (waiting.size() < MOST_WAITING) {
            waiting.add(new Waiting(deadline, awaited));
            endWaits(System.nanoTime());
          } else {
            awaited.completeExceptionally(new RejectedExecutionException("too many wait"));
          }
        });
    return awaited;
  }
}
