package io.quorate.node.control;

import io.netty.channel.EventLoop;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.replication.api.NodeServices;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a follower can open a connection to its leader and get a response. Heartbeats do not
 * show that, because the leader opens their connection. Owned by one event loop; any thread may
 * call {@link #problem}.
 */
public final class ForwardingProbe {

  private static final long INTERVAL_MILLIS = 1_000;

  /**
   * While the leader stays and nothing fails, one in this many polls sends a probe. A probe every
   * two seconds took a sixth of an idle follower's CPU time.
   */
  static final int POLLS_PER_PROBE = 30;

  /** Checks a new connection to the node at a URL. */
  interface Sender {
    /** Passes the problem to the callback, or null if there is none. */
    void send(String url, Consumer<@Nullable String> callback);
  }

  /**
   * @param reported false for a first failure, after which the leader may turn out to have died
   */
  private record Failure(String url, String reason, boolean reported) {}

  private final Supplier<Optional<String>> leaderUrl;
  private final LongSupplier failedRequests;
  private final Sender sender;

  private boolean inFlight;
  private boolean everSucceeded;
  private int pollsSinceProbe;
  private long failedRequestsAtProbe;

  /** Null unless the latest probe succeeded, and a leader was known ever since. */
  private @Nullable String reachedUrl;

  /** Null if the latest probe succeeded, or no leader was known since. */
  private volatile @Nullable Failure failure;

  /**
   * @param failedRequests grows with each forwarded request that fails
   */
  ForwardingProbe(
      Supplier<Optional<String>> leaderUrl, LongSupplier failedRequests, Sender sender) {
    this.leaderUrl = leaderUrl;
    this.failedRequests = failedRequests;
    this.sender = sender;
  }

  /** Probes every leader other than the node at {@code ownUrl}, until the loop stops. */
  public static ForwardingProbe start(
      NodeServices node, String ownUrl, LeaderConnections connections, EventLoop loop) {
    ForwardingProbe probe =
        new ForwardingProbe(
            () ->
                node.leaderSearch()
                    .found()
                    .map(LeaderAddress::peerUrl)
                    .filter(url -> node.clusterId() != null && !url.equals(ownUrl)),
            connections::failures,
            (url, callback) -> connections.probe(loop, url, node.clusterId(), callback));
    loop.scheduleWithFixedDelay(probe::poll, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return probe;
  }

  void poll() {
    String url = leaderUrl.get().orElse(null);
    if (url == null) {
      failure = null;
      reachedUrl = null;
    } else if (!inFlight && isDue(url)) {
      inFlight = true;
      pollsSinceProbe = 0;
      failedRequestsAtProbe = failedRequests.getAsLong();
      sender.send(url, problem -> onResult(url, problem));
    }
  }

  private boolean isDue(String url) {
    pollsSinceProbe++;
    return !url.equals(reachedUrl)
        || failedRequests.getAsLong() != failedRequestsAtProbe
        || pollsSinceProbe >= POLLS_PER_PROBE;
  }

  private void onResult(String url, @Nullable String problem) {
    inFlight = false;
    if (problem == null) {
      everSucceeded = true;
      reachedUrl = url;
      failure = null;
      return;
    }
    Failure previous = failure;
    boolean repeated = previous != null && previous.url().equals(url);
    reachedUrl = null;
    failure = new Failure(url, problem, repeated || !everSucceeded);
  }

  /** Why this node cannot forward to its current leader; null if nothing suggests that. */
  public @Nullable String problem() {
    Failure latest = failure;
    return latest != null && latest.reported() && leaderUrl.get().equals(Optional.of(latest.url()))
        ? "this node cannot forward to the leader at " + latest.url() + ": " + latest.reason()
        : null;
  }
}
