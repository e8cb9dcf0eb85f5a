package io.quorate.client.call;

import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import io.quorate.client.cluster.RouteMonitor;
import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.Request;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.FailureLog;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call: where the next one goes, and what the failed ones mean. Does no I/O, so
 * that the calling thread and the event loop follow the same rules.
 *
 * <p>A redirect only starts a search for the leader. Its {@code Location} is never used, so no
 * proxy can divert credentials.
 *
 * <p>Attempts are short, to get away from a frozen node. But each one joins the end of the leader's
 * queue. So once a write has timed out there, its further attempts are <em>long</em>: they get all
 * the remaining time, and a {@link RouteMonitor} ends them if the node fails.
 */
public final class Attempts {
  private static final Duration FOLLOWER_TIMEOUT = Duration.ofSeconds(1);

  private final Router router;
  private final Transport transport;
  private final FailureLog log;
  private final Retries retries;

  /** Of the current attempt. */
  private @Nullable Route route;

  /** When the current attempt began. */
  private long begunNanos;

  /** Null unless the current attempt is long. */
  private @Nullable RouteMonitor monitor;

  private boolean timedOutInQueue;

  /** Of the last failed attempt. */
  private @Nullable String problem;

  /** Of the last failed attempt; null unless a node has named the cause. */
  private @Nullable String code;

  private Diagnosis diagnosis = Diagnosis.TIMEOUT;

  /** Only a first attempt can go to a follower. */
  private boolean atFollower;

  private int count;
  private boolean redirected;
  private boolean tokenReloaded;
  private boolean skipPause;

  Attempts(
      Router router, Transport transport, FailureLog log, Retries retries, boolean atFollower) {
    this.router = router;
    this.transport = transport;
    this.log = log;
    this.retries = retries;
    this.atFollower = atFollower;
  }

  Retries retries() {
    return retries;
  }

  boolean isAtFollower() {
    return atFollower;
  }

  boolean clusterAcceptsSequences() {
    return router.acceptsSequences();
  }

  Route route() {
    return Objects.requireNonNull(route);
  }

  /** Starts an attempt, or throws if the time is over. */
  void begin(Route target) {
    if (retries.isOver()) {
      throw unavailable();
    }
    route = target;
    begunNanos = System.nanoTime();
    monitor = timedOutInQueue ? router.monitor(target) : null;
    count++;
  }

  /** How many attempts have begun. */
  int count() {
    return count;
  }

  /** The time for a search, or for a short attempt. */
  Duration shortTimeout() {
    Duration timeout = retries.attemptTimeout();
    return atFollower && timeout.compareTo(FOLLOWER_TIMEOUT) > 0 ? FOLLOWER_TIMEOUT : timeout;
  }

  /**
   * The timing of one attempt.
   *
   * @param node the request's {@code timeout}
   * @param response how long the client waits in any case
   * @param keepWaiting extends that wait; null unless the attempt is long
   */
  record Timing(Duration node, Duration response, @Nullable BooleanSupplier keepWaiting) {}

  /**
   * Times the current attempt. A request that is not repeatable gets all that remains.
   *
   * @param maxWait how long the node may hold the request before its timeout begins
   */
  Timing timing(boolean repeatable, Duration maxWait) {
    if (repeatable && monitor != null) {
      return new Timing(retries.remaining(), retries.unmonitoredTimeout(), monitor::isUsable);
    }
    Duration timeout = repeatable ? shortTimeout() : retries.remaining();
    return new Timing(timeout, retries.responseTimeout(timeout.plus(maxWait)), null);
  }

  /** Whether the node may have to forward the request to the leader. */
  private boolean isForwarded() {
    return !atFollower && (redirected || !route().leader());
  }

  /** Whether neither a proxy nor a forwarding follower is in between. */
  boolean isDirect() {
    return !isForwarded() && transport.supportsPipelining(route().url());
  }

  Request prepare(Request request, Duration timeout) {
    Request timed = request.withParameter("timeout", timeout.toMillis() + "ms");
    return isForwarded() ? timed.withHeader("Follower-Writes", "forward") : timed;
  }

  /** Returns whether the response is final, and otherwise records the failure. */
  boolean accept(DecodedResponse response) {
    int status = response.status();
    if (response.isFinal() && !(status == 401 && reloadToken())) {
      return true;
    }
    redirected |= status == 307;
    boolean queued = response.hasCode(ErrorCodes.QUEUE_TIMEOUT);
    timedOutInQueue |= queued;
    boolean usedItsTime = System.nanoTime() - begunNanos >= retries.attemptTimeout().toNanos();
    if (status == 504 || (usedItsTime && !timedOutInQueue)) {
      retries.onTimeout();
    }
    if (!queued && (status != 429 || !response.fromNode())) {
      abandonNode();
    }
    problem = route().url() + ": " + response.describe();
    code = response.code();
    diagnosis = diagnose(response);
    // A node's redirect is routine behind a load balancer.
    if (status != 307 || !response.fromNode()) {
      log.add(problem);
    }
    return false;
  }

  /** Whether to try once more, after the next search has read the token again. */
  private boolean reloadToken() {
    boolean first = !tokenReloaded;
    tokenReloaded = true;
    return first && transport.credentials().expireToken();
  }

  private Diagnosis diagnose(DecodedResponse failure) {
    if (!failure.fromNode()) {
      return Diagnosis.NOT_A_NODE;
    }
    return failure.status() == 503 && !route().leader() ? Diagnosis.NO_LEADER : Diagnosis.OTHER;
  }

  /** Records a refusal that the call itself handles, at the same node. */
  void onRefused(DecodedResponse response, boolean resendAtOnce) {
    problem = route().url() + ": " + response.describe();
    code = response.code();
    diagnosis = Diagnosis.OTHER;
    skipPause = resendAtOnce;
  }

  void onFailure(IOException failure) {
    abandonNode();
    if (failure instanceof SocketTimeoutException) {
      retries.onTimeout();
    }
    if (monitor != null && monitor.isReplaced()) {
      record(route().url() + " has stopped responding, or another node leads", Diagnosis.TIMEOUT);
    } else {
      record(Diagnosis.describe(route().url(), failure), Diagnosis.of(failure));
    }
  }

  /** Records a failed search, and throws if another one is pointless. */
  void onNoRoute(Router.NoRouteException none) {
    // An attempt that the deadline has cut short says less than the one before.
    if (problem != null && retries.isOver()) {
      throw unavailable();
    }
    String message = String.valueOf(none.getMessage());
    record(message, none.diagnosis());
    if (diagnosis == Diagnosis.UNAUTHORIZED) {
      if (!reloadToken()) {
        throw new RejectedException(401, message, ErrorCodes.UNAUTHENTICATED);
      }
    } else if (none.isPermanent()) {
      throw unavailable();
    }
  }

  private void record(String description, Diagnosis cause) {
    problem = description;
    code = null;
    diagnosis = cause;
    log.add(description);
  }

  /** Makes the next attempt of any call search for a node. */
  void abandonNode() {
    router.invalidate(route());
  }

  /** Ends a failed attempt. Returns the pause before the next, or throws if there is no time. */
  long nextPauseMillis() {
    long millis = atFollower || skipPause ? 0 : retries.nextPauseMillis();
    atFollower = false;
    skipPause = false;
    if (millis < 0) {
      throw unavailable();
    }
    return millis;
  }

  UnavailableException unavailable() {
    return new UnavailableException(
        Objects.requireNonNullElse(problem, "no node has responded in time"), diagnosis, code);
  }
}
