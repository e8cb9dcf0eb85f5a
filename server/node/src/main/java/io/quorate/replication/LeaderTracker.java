package io.quorate.replication;

import static java.util.Comparator.comparingLong;

import io.netty.channel.EventLoop;
import io.quorate.cluster.Identity;
import io.quorate.core.Node;
import io.quorate.core.NodeView;
import io.quorate.core.data.Membership;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.view.LeaderAddress;
import io.quorate.replication.api.LeaderSearch;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tracks the current leader, and the requests that wait for one. */
final class LeaderTracker implements LeaderSearch {

  private record PendingLookup(
      long deadlineNanos, CompletableFuture<Optional<LeaderAddress>> found) {}

  /** Requests beyond this number are rejected at once. */
  private static final int MAX_WAITING = 100_000;

  /** Deadlines are compared as offsets from this time, because nanoTime values may overflow. */
  private static final long STARTED_NANOS = System.nanoTime();

  /**
   * How long a removed node remembers its leader. This outlasts a load balancer's health checks and
   * idle connections. Much later, the address may belong to another cluster.
   */
  private static final long REMOVAL_GRACE_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final EventLoop loop;
  private final Identity identity;

  /** Null while no leader is known. Written by the loop, like {@link #leaderExpected}. */
  private volatile @Nullable LeaderAddress found;

  private volatile boolean leaderExpected;

  private volatile @Nullable LeaderAddress beforeRemoval;

  /** The latest leader with a peer URL, and when it was last known to lead. Owned by the loop. */
  private @Nullable LeaderAddress latest;

  private long latestNanos;

  /** Ordered by deadline. Owned by the loop. */
  private final PriorityQueue<PendingLookup> waiting =
      new PriorityQueue<>(comparingLong(lookup -> lookup.deadlineNanos() - STARTED_NANOS));

  LeaderTracker(EventLoop loop, Identity identity) {
    this.loop = loop;
    this.identity = identity;
  }

  /**
   * Updates what other threads read, and completes the waits that are finished. Runs on the loop.
   */
  void refresh(Node core, long nowNanos) {
    NodeView view = core.view();
    // Written first, so that no reader misses it after seeing that no leader is expected.
    beforeRemoval = view.removed() && nowNanos - latestNanos < REMOVAL_GRACE_NANOS ? latest : null;
    leaderExpected = view.expectsLeader();
    LeaderAddress current = find(core);
    found = current;
    if (current != null && current.peerUrl() != null) {
      latest = current;
      latestNanos = nowNanos;
    }
    completeWaits(nowNanos);
  }

  private @Nullable LeaderAddress find(Node core) {
    if (core.role() instanceof LeaderRole leading) {
      Membership members = core.state().membership();
      return leaderExpected && !leading.handle().servingState().isServing()
          ? null
          : new LeaderAddress(
              identity.advertiseUrl(members),
              members == null ? null : members.urls().get(members.self()));
    }
    return core.view().leaderAddress().orElse(null);
  }

  private void completeWaits(long nowNanos) {
    LeaderAddress known = found;
    boolean finished = known != null || !leaderExpected;
    for (PendingLookup first = waiting.peek();
        first != null && (finished || first.deadlineNanos() - nowNanos <= 0);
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
  public Optional<LeaderAddress> beforeRemoval() {
    return Optional.ofNullable(beforeRemoval);
  }

  @Override
  public boolean expectsLeader() {
    return leaderExpected;
  }

  @Override
  public CompletionStage<Optional<LeaderAddress>> await(long timeoutNanos) {
    long deadline = System.nanoTime() + timeoutNanos;
    CompletableFuture<Optional<LeaderAddress>> awaited = new CompletableFuture<>();
    loop.execute(
        () -> {
          if (waiting.size() < MAX_WAITING) {
            waiting.add(new PendingLookup(deadline, awaited));
            completeWaits(System.nanoTime());
          } else {
            awaited.completeExceptionally(
                new RejectedExecutionException("too many requests are waiting for a leader"));
          }
        });
    return awaited;
  }
}
