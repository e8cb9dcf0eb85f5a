package io.quorate.client.cluster;

import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells a long queue from a failed node, for the attempts that wait on one route. Requests the
 * status only while an attempt polls {@link #isUsable}. Thread-safe.
 */
public final class RouteMonitor {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Route route;
  private final Router router;
  private final Transport transport;
  private final ClientThreads threads;

  /** Once true, this stays true. */
  private volatile boolean replaced;

  /** Guarded by this, like the next field. */
  private boolean checking;

  private long nextCheckNanos = System.nanoTime();

  RouteMonitor(Route route, Router router, Transport transport, ClientThreads threads) {
    this.route = route;
    this.router = router;
    this.transport = transport;
    this.threads = threads;
  }

  Route route() {
    return route;
  }

  /** Whether a check has found a better route. */
  public boolean isReplaced() {
    return replaced;
  }

  /** Whether an attempt should keep waiting. Starts a check if one is due, and never blocks. */
  public synchronized boolean isUsable() {
    if (!replaced && !checking && System.nanoTime() - nextCheckNanos >= 0) {
      checking = threads.tryStart("search", this::check);
    }
    return !replaced;
  }

  private void check() {
    try {
      replaced = findsBetterRoute();
    } catch (Router.NoRouteException none) {
      // No other node responds either, so another attempt would only lose the place in the queue.
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      onChecked();
    }
  }

  private synchronized void onChecked() {
    checking = false;
    nextCheckNanos = System.nanoTime() + INTERVAL_NANOS;
  }

  private boolean findsBetterRoute() throws Router.NoRouteException, InterruptedException {
    NodeReport own = probeOwnNode();
    boolean hasLeader = own != null && own.knowsLeader();
    if (own != null && hasLeader && isUnchanged(own)) {
      return false;
    }
    Route current = router.knownLeader();
    if (current != null && current.url().equals(route.url())) {
      router.invalidate(current);
    }
    Route found = router.leader(TIMEOUT);
    boolean bypassesFailure =
        !hasLeader && found.leaderId() != null && !found.url().equals(route.url());
    return bypassesFailure || hasAnotherLeader(found);
  }

  private @Nullable NodeReport probeOwnNode() {
    Candidate node = router.candidateAt(route.url());
    return node != null && Probe.of(node, transport, TIMEOUT) instanceof Probe.Reached reached
        ? reached.report()
        : null;
  }

  private boolean isUnchanged(NodeReport own) {
    return (own.isServingLeader() || !own.isLeader()) && !hasAnotherLeader(Router.routeTo(own));
  }

  /** A leader keeps its queue when it begins a new epoch, as for a membership change. */
  private boolean hasAnotherLeader(Route found) {
    String leader = found.leaderId();
    return leader != null && !leader.equals(route.leaderId()) && found.epoch() > route.epoch();
  }
}
