package io.quorate.client.call;

import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.thread.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs the router's blocking searches for the event loop, one for all calls that wait. */
final class RouteSearches {
  /** Called on the loop, with exactly one argument that is not null. */
  interface Listener {
    void onSearched(@Nullable Route route, @Nullable Throwable failure);
  }

  private final Router router;
  private final Executor loop;
  private final ClientThreads threads;

  private final SharedSearch forLeader = new SharedSearch();
  private final SharedSearch forFollower = new SharedSearch();

  /** The latest search of one kind, and the calls that wait for one. */
  private static final class SharedSearch {
    final List<Listener> waiting = new ArrayList<>();
    CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    void onEnded(@Nullable Route route, @Nullable Throwable failure) {
      List<Listener> listeners = List.copyOf(waiting);
      waiting.clear();
      listeners.forEach(each -> each.onSearched(route, failure));
    }
  }

  RouteSearches(Router router, Executor loop, ClientThreads threads) {
    this.threads = threads;
    this.router = router;
    this.loop = loop;
  }

  /** Null if a search is needed. */
  @Nullable Route known(boolean follower) {
    return follower ? router.knownFollower() : router.knownLeader();
  }

  void search(boolean follower, Duration timeout, Listener listener) {
    SharedSearch shared = follower ? forFollower : forLeader;
    // Not whether a call waits: an error may have kept the last result from the loop.
    if (shared.latest.isDone()) {
      CompletableFuture<Route> search = new CompletableFuture<>();
      search.whenCompleteAsync(shared::onEnded, loop);
      threads.start("search", () -> run(follower, timeout, search));
      shared.latest = search;
    }
    shared.waiting.add(listener);
  }

  private void run(boolean follower, Duration timeout, CompletableFuture<Route> search) {
    try {
      search.complete(follower ? router.follower(timeout) : router.leader(timeout));
    } catch (IOException | InterruptedException | RuntimeException | Error failure) {
      search.completeExceptionally(failure);
    }
  }
}
