package io.quorate.peer.convergence;

import io.quorate.core.view.FollowerView;
import io.quorate.peer.convergence.ComparisonPass.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader compares its replicas. One pass runs at a time, so the memory does not
 * depend on the number of clients. Waiting clients share the next pass, which replaces a background
 * pass. It runs to its end even if they leave, or impatient clients could keep every pass from
 * ending. Owned by the loop.
 */
public final class Comparisons {

  private static final Logger LOG = LoggerFactory.getLogger(Comparisons.class);

  private static final long POLL_MILLIS = 10;
  private static final int MAX_WAITING = 256;

  /** The pause between passes while a difference is known, so that a repair is noticed. */
  private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A pass that is wanted as soon as the followers have this version, or at the deadline. */
  private record Request(
      Pace pace, long version, long deadlineNanos, CompletableFuture<Convergence> response) {

    boolean isExpired() {
      return System.nanoTime() - deadlineNanos >= 0;
    }
  }

  private record Running(Pace pace, CompletableFuture<Convergence> result) {}

  private final ComparedCluster cluster;
  private final long heapBytes;
  private final KnownDifferences differences;
  private final WholeStores wholeStores;
  private final List<Request> waiting = new ArrayList<>();
  private @Nullable Running running;
  private boolean pollScheduled;

  /** The voters that have been reachable since the latest pass began: bit f is follower f. */
  private long coveredMask;

  private long endedNanos = System.nanoTime();
  private @Nullable String lastReason;

  /**
   * @param heapBytes the limit for one pass
   */
  public Comparisons(ComparedCluster cluster, long heapBytes) {
    this.cluster = cluster;
    this.heapBytes = heapBytes;
    this.differences = new KnownDifferences(cluster);
    this.wholeStores = new WholeStores(cluster);
  }

  public KnownDifferences differences() {
    return differences;
  }

  /** Why the latest pass has not found all nodes equal; null if it has, or if none has ended. */
  public @Nullable String lastReason() {
    return lastReason;
  }

  /**
   * Compares until there is a verdict, the timeout has passed or the leadership has ended. Any
   * thread may call. Cancelling the result ends the wait.
   */
  public CompletionStage<Convergence> compare(long timeoutNanos) {
    long deadlineNanos = System.nanoTime() + timeoutNanos;
    CompletableFuture<Convergence> response = new CompletableFuture<>();
    cluster.loop().execute(() -> enqueue(Pace.FULL_SPEED, deadlineNanos, response));
    return response;
  }

  /** Requests a background pass if one is due. */
  public void tick(long nowNanos) {
    long reachable = cluster.leader().followers().connectedMask(nowNanos);
    coveredMask &= reachable;
    if (coveredMask != reachable) {
      cluster.local().hastenComparison(nowNanos);
    }

    boolean due =
        (cluster.local().isComparisonDue(nowNanos) && !cluster.links().isEmpty())
            || (nowNanos - endedNanos >= RECHECK_NANOS && differences.any());
    if (due
        && running == null
        && cluster.leader().isServing()
        && waiting.stream().noneMatch(request -> request.pace() == Pace.BACKGROUND)) {
      enqueue(
          Pace.BACKGROUND,
          nowNanos + ComparisonPass.FOLLOWER_TIMEOUT_NANOS,
          new CompletableFuture<>());
    }
  }

  private void enqueue(Pace pace, long deadlineNanos, CompletableFuture<Convergence> response) {
    if (pace == Pace.FULL_SPEED && waiting.size() >= MAX_WAITING) {
      response.completeExceptionally(
          new RejectedExecutionException("too many comparisons are waiting"));
      return;
    }
    waiting.add(new Request(pace, cluster.leader().lastVersion(), deadlineNanos, response));
    schedulePoll();
  }

  private void schedulePoll() {
    if (!pollScheduled && !waiting.isEmpty()) {
      pollScheduled = true;
      cluster.loop().schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void poll() {
    pollScheduled = false;
    if (!cluster.isLeading()) {
      waiting.forEach(request -> request.response().complete(ConvergenceReports.ended(cluster)));
    }
    waiting.removeIf(request -> request.response().isDone());
    if (running == null || running.pace() == Pace.BACKGROUND) {
      List<FollowerView> followers = cluster.leader().followers().views(System.nanoTime());
      List<Request> ready =
          waiting.stream().filter(request -> isReady(request, followers)).toList();
      if (!ready.isEmpty()) {
        waiting.removeAll(Set.copyOf(ready));
        start(ready);
      }
    }
    schedulePoll();
  }

  /** Only a client waits for an unreachable follower. */
  private static boolean isReady(Request request, List<FollowerView> followers) {
    return request.isExpired()
        || followers.stream()
            .allMatch(
                follower ->
                    follower.connected()
                        ? follower.acknowledgedVersion() >= request.version()
                        : request.pace() == Pace.BACKGROUND);
  }

  private void start(List<Request> requests) {
    if (running != null) {
      running.result().cancel(false);
    }
    List<Request> clients =
        requests.stream().filter(request -> request.pace() == Pace.FULL_SPEED).toList();
    Pace pace = clients.isEmpty() ? Pace.BACKGROUND : Pace.FULL_SPEED;
    long version = requests.stream().mapToLong(Request::version).max().orElseThrow();
    long nowNanos = System.nanoTime();
    long timeoutNanos =
        clients.stream()
            .mapToLong(client -> client.deadlineNanos() - nowNanos)
            .min()
            .orElse(ComparisonPass.FOLLOWER_TIMEOUT_NANOS);
    CompletableFuture<Convergence> pass =
        new ComparisonPass(
                cluster, differences, wholeStores, version, pace, timeoutNanos, heapBytes)
            .start();
    running = new Running(pace, pass);
    coveredMask = cluster.leader().followers().connectedMask(System.nanoTime());
    pass.whenComplete(
        (result, failure) -> {
          running = null;
          endedNanos = System.nanoTime();
          if (failure == null) {
            onCompleted(result, clients);
          } else if (pass.isCancelled()) {
            clients.forEach(this::retry);
          } else {
            LOG.warn("could not compare the replicas", failure);
            cluster.local().postponeComparison(endedNanos);
            clients.forEach(client -> client.response().completeExceptionally(failure));
          }
        });
  }

  private void onCompleted(Convergence result, List<Request> clients) {
    lastReason = result.reason();
    for (Request client : clients) {
      if (result.converged() != null || client.isExpired()) {
        client.response().complete(result);
      } else {
        retry(client);
      }
    }
  }

  private void retry(Request client) {
    enqueue(client.pace(), client.deadlineNanos(), client.response());
  }
}
