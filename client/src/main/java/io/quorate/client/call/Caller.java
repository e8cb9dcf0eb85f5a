package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.cluster.WatchHosts;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.FailureLog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Runs a call, or opens a stream, on the calling thread and a connection of its own. Thread-safe.
 */
public final class Caller {
  /** Sends one attempt. */
  public interface Sender<T> {
    /** Returns the result, or null if another attempt may succeed. */
    @Nullable T send(Attempt attempt) throws IOException;
  }

  /** One attempt of a call. */
  public final class Attempt {
    private final Route route;
    private final Attempts attempts;

    private Attempt(Attempts attempts) {
      this.route = attempts.route();
      this.attempts = attempts;
    }

    /** The stream of this attempt has entered a new epoch. */
    public void onEpoch(long epoch) {
      router.onEpoch(epoch);
    }

    /** Sends a repeatable request. Returns its response if that is final, or else null. */
    public @Nullable DecodedResponse send(Request request, ResponseShape shape) throws IOException {
      DecodedResponse response = shape.decode(exchange(request, true, Duration.ZERO, attempts));
      return isFinal(response) ? response : null;
    }

    private boolean isFinal(DecodedResponse response) throws WatchLimitException {
      if (response.hasCode(ErrorCodes.TOO_MANY_WATCHES)) {
        throw new WatchLimitException(route.url() + ": " + response.describe());
      }
      return attempts.accept(response);
    }

    /** Opens a stream. Returns null if another attempt may succeed. */
    public @Nullable StreamedResponse open(Request request, String contentType, Duration maxSilence)
        throws IOException {
      StreamedResponse stream =
          transport.stream(
              route.url(), request, attempts.retries().untilCutoff(maxSilence), maxSilence);
      if (stream.head().status() == 200
          && stream.head().header("Content-Type").startsWith(contentType)) {
        return stream;
      }
      try (stream) {
        // A foreign body with status 200 may be endless.
        Response response = stream.head().status() == 200 ? stream.head() : stream.readAll();
        DecodedResponse refusal = ResponseShape.STREAM.decode(response);
        if (!isFinal(refusal)) {
          return null;
        }
        throw refusal.status() == 410
            ? new HistoryGoneException(refusal.describe(), refusal.code())
            : refusal.rejected();
      }
    }

    boolean isAtLeader() {
      return route.leader();
    }

    public long epoch() {
      return route.epoch();
    }

    public Route route() {
      return route;
    }

    /** The nodes to try with a watch that this attempt's node has refused. */
    public WatchHosts otherWatchHosts() {
      try {
        WatchHosts others = router.otherWatchHosts(route);
        // The only URL may be that of a load balancer, which chooses again.
        return others.routes().isEmpty()
            ? new WatchHosts(List.of(route), others.complete())
            : others;
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw Failures.interrupted();
      }
    }

    /** Makes the next call search for a node. */
    public void abandonNode() {
      router.invalidate(route);
    }
  }

  private final Transport transport;
  private final Router router;
  private final ClientThreads threads;
  private final FailureLog log;

  /** Null unless the application has set a listener. */
  private final @Nullable Reporter reporter;

  private volatile boolean closed;

  public Caller(
      Transport transport, Router router, ClientThreads threads, @Nullable Reporter reporter) {
    this.transport = transport;
    this.router = router;
    this.threads = threads;
    this.reporter = reporter;
    this.log = new FailureLog(threads.callbacks(), "a request has failed:");
  }

  public ClientThreads threads() {
    return threads;
  }

  /**
   * Null without a listener, like the next two. Also null once the client is closed, or else a
   * listener that calls the client would keep it reporting forever.
   */
  Reporter.@Nullable Observation observe(Call<?> call) {
    return reporter == null || closed ? null : reporter.begin(call.kind());
  }

  Reporter.@Nullable Observation observe(CallReport.Kind kind) {
    return reporter == null || closed ? null : reporter.begin(kind);
  }

  public Reporter.@Nullable Observation observeInBackground(CallReport.Kind kind) {
    return reporter == null || closed ? null : reporter.beginInBackground(kind);
  }

  /** Gives the calls of a job the listener's context of the current thread. */
  <T> Callable<T> withContext(Callable<T> job) {
    return reporter == null ? job : reporter.withContext(job);
  }

  Attempts newAttempts(Retries retries, boolean atFollower) {
    return new Attempts(router, transport, log, retries, atFollower);
  }

  public <T> T run(Call<T> call, Duration timeout) {
    return run(call, timeout, observe(call));
  }

  <T> T run(Call<T> call, Duration timeout, Reporter.@Nullable Observation observation) {
    Attempts attempts = newAttempts(new Retries(timeout), call.prefersFollower());
    Throwable failure = null;
    call.begin();
    try {
      call.checkSendable();
      return repeat(attempts, attempt -> send(call, attempts));
    } catch (QuorateException failed) {
      QuorateException outcome = call.outcome(failed);
      failure = outcome;
      throw outcome;
    } catch (RuntimeException | Error unexpected) {
      failure = unexpected;
      throw unexpected;
    } finally {
      call.end();
      if (observation != null) {
        observation.end(attempts.count(), failure);
      }
    }
  }

  private <T> @Nullable T send(Call<T> call, Attempts attempts) {
    Request request = call.request(attempts);
    try {
      return call.onResponse(
          exchange(request, call.isRepeatable(), call.maxWait(), attempts), attempts);
    } catch (IOException failed) {
      onFailure(attempts, failed);
      call.onFailure(failed);
      return null;
    }
  }

  private Response exchange(
      Request request, boolean repeatable, Duration maxWait, Attempts attempts) throws IOException {
    Attempts.Timing timing = attempts.timing(repeatable, maxWait);
    return transport.send(
        attempts.route().url(),
        attempts.prepare(request, timing.node()),
        timing.response(),
        attempts.retries().cutoffNanos(),
        timing.keepWaiting());
  }

  /** Makes attempts at the leader until one has a result. */
  public <T> T call(
      Duration timeout, Reporter.@Nullable Observation observation, Sender<T> sender) {
    Attempts attempts = newAttempts(new Retries(timeout), false);
    Throwable failure = null;
    try {
      return repeat(attempts, sender);
    } catch (RuntimeException | Error failed) {
      failure = failed;
      throw failed;
    } finally {
      if (observation != null) {
        observation.end(attempts.count(), failure);
      }
    }
  }

  /** Makes one attempt at this node, which forwards nothing. Null if it has no result. */
  public <T> @Nullable T attemptAt(Route node, Duration timeout, Sender<T> sender)
      throws IOException {
    checkOpen();
    Attempts attempts = newAttempts(new Retries(timeout), true);
    attempts.begin(node);
    return sender.send(new Attempt(attempts));
  }

  private <T> T repeat(Attempts attempts, Sender<T> sender) {
    while (!Thread.currentThread().isInterrupted()) {
      T result = attempt(attempts, sender);
      if (result != null) {
        return result;
      }
      Retries.sleep(attempts.nextPauseMillis());
    }
    throw Failures.interrupted();
  }

  private <T> @Nullable T attempt(Attempts attempts, Sender<T> sender) {
    checkOpen();
    try {
      Duration timeout = attempts.shortTimeout();
      attempts.begin(attempts.isAtFollower() ? router.follower(timeout) : router.leader(timeout));
      return sender.send(new Attempt(attempts));
    } catch (Router.NoRouteException none) {
      attempts.onNoRoute(none);
    } catch (IOException failed) {
      onFailure(attempts, failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return null;
  }

  private static void onFailure(Attempts attempts, IOException failure) {
    // An interrupt closes the connection, through no fault of the node.
    if (!Thread.currentThread().isInterrupted()) {
      attempts.onFailure(failure);
    }
  }

  /** Whether the token can change. */
  public boolean hasTokenSource() {
    return transport.credentials().hasTokenSource();
  }

  /** Whether a refusal can end without a change of the program: any 5xx, or a replaceable token. */
  public boolean canPass(RejectedException refusal) {
    return refusal.status() >= 500 || (refusal.status() == 401 && hasTokenSource());
  }

  public boolean isClosed() {
    return closed;
  }

  void checkOpen() {
    if (closed) {
      throw Failures.closed();
    }
  }

  void close() {
    closed = true;
    transport.close();
  }
}
