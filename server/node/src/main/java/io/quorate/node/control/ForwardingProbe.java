package io.quorate.node.control;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.exchange.Route;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.replication.api.LeaderSearch;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a follower can open a connection to its leader and get a response. Heartbeats do not
 * show that, because the leader opens their connection. Owned by one event loop; any thread may
 * call {@link #problem}.
 */
public final class ForwardingProbe {
  private static final long INTERVAL_MILLIS = 1_000;

  /** While probes succeed, only one in this many polls sends one. */
  private static final int POLLS_PER_PROBE = 2;

  /** Sends a request to the node at a URL. */
  interface Sender {
    void send(String url, BiConsumer<HttpResponseStatus, String> callback);
  }

  /**
   * @param reported false for a first failure, after which the leader may turn out to have died
   */
  private record Failure(String url, String reason, boolean reported) {}

  private final Supplier<Optional<String>> leaderUrl;
  private final Sender sender;
  private boolean inFlight;
  private boolean everSucceeded;
  private long polls;

  /** Null if the latest probe succeeded, or no leader was known since. */
  private volatile @Nullable Failure failure;

  ForwardingProbe(Supplier<Optional<String>> leaderUrl, Sender sender) {
    this.leaderUrl = leaderUrl;
    this.sender = sender;
  }

  /** Probes every leader other than the node at {@code ownUrl}, until the loop stops. */
  public static ForwardingProbe start(
      LeaderSearch search,
      String ownUrl,
      LeaderConnections connections,
      long linkTimeoutNanos,
      EventLoop loop) {
    ForwardingProbe probe =
        new ForwardingProbe(
            () -> search.found().map(LeaderAddress::peerUrl).filter(url -> !url.equals(ownUrl)),
            (url, callback) ->
                new InternalRequest(HttpMethod.GET, Route.LIVE.path(), "", callback)
                    .send(url, connections, 2 * linkTimeoutNanos, loop));
    loop.scheduleWithFixedDelay(probe::poll, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return probe;
  }

  void poll() {
    String url = leaderUrl.get().orElse(null);
    if (url == null) {
      failure = null;
    } else if (!inFlight && (failure != null || !everSucceeded || ++polls % POLLS_PER_PROBE == 0)) {
      inFlight = true;
      sender.send(url, (status, text) -> onResult(url, status, text));
    }
  }

  private void onResult(String url, HttpResponseStatus status, String text) {
    inFlight = false;
    if (status.equals(HttpResponseStatus.OK)) {
      everSucceeded = true;
      failure = null;
      return;
    }
    Failure previous = failure;
    boolean repeated = previous != null && previous.url().equals(url);
    String reason =
        status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE) ? text : "it responds with " + status;
    failure = new Failure(url, reason, repeated || !everSucceeded);
  }

  /** Why this node cannot forward to its current leader; null if nothing suggests that. */
  public @Nullable String problem() {
    Failure latest = failure;
    return latest != null && latest.reported() && leaderUrl.get().equals(Optional.of(latest.url()))
        ? "this node cannot forward to the leader at " + latest.url() + ": " + latest.reason()
        : null;
  }
}
