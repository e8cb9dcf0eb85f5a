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

  /** Invariant: a search is running exactly if its list is not empty. */
  private final List<Listener> awaitingLeader = new ArrayList<>();

  private final List<Listener> awaitingFollower = new ArrayList<>();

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
    List<Listener> waiting = follower ? awaitingFollower : awaitingLeader;
    if (waiting.isEmpty()) {
      CompletableFuture<Route> search = new CompletableFuture<>();
      search.whenCompleteAsync(
          (route, failure) -> {
            List<Listener> listeners = List.copyOf(waiting);
            waiting.clear();
            listeners.forEach(each -> each.onSearched(route, failure));
          },
          loop);
      threads.create("search", () -> run(follower, timeout, search)).start();
    }
    waiting.add(listener);
  }

  private void run(boolean follower, Duration timeout, CompletableFuture<Route> search) {
    try {
      search.complete(follower ? router.follower(timeout) : router.leader(timeout));
    } catch (IOException | InterruptedException | RuntimeException | Error failure) {
      search.completeExceptionally(failure);
    }
  }
}
