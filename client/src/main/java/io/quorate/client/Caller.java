package io.quorate.client;

import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Diagnosis;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.StreamedResponse;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to the right node, and repeats it until it has a final response. Thread-safe.
 *
 * <p>A redirect only starts a search for the leader. Its {@code Location} is never used, so no
 * proxy can divert credentials.
 */
final class Caller {
  /** How long after a node's own timeout its response may arrive. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** Sends one attempt. */
  interface Sender<T> {
    /** Returns the result, or else tells the attempt why there is none, and returns null. */
    @Nullable T send(Attempt attempt) throws IOException;
  }

  /** One attempt of a call. */
  final class Attempt {
    private final Route route;
    private final Retries retries;
    private final boolean forward;
    private @Nullable DecodedResponse failure;

    private Attempt(Route route, Retries retries, boolean forward) {
      this.route = route;
      this.retries = retries;
      this.forward = forward;
    }

    /** Sends the request. Returns its response if that is final, or else null. */
    @Nullable DecodedResponse send(Request request, ResponseShape shape) throws IOException {
      return ifFinal(shape.decode(exchange(request, true)));
    }

    /** Sends the request. One that is not repeatable gets all of the remaining time. */
    Response exchange(Request request, boolean repeatable) throws IOException {
      Duration timeout = repeatable ? retries.attemptTimeout() : retries.remaining();
      Request timed = request.withParameter("timeout", timeout.toMillis() + "ms");
      return transport.send(
          route.url(),
          forward ? timed.withHeader("Follower-Writes", "forward") : timed,
          timeout.plus(GRACE));
    }

    @Nullable DecodedResponse ifFinal(DecodedResponse response) {
      if (response.isFinal()) {
        return response;
      }
      failure = response;
      return null;
    }

    /** Opens a stream. Returns null if another attempt may succeed. */
    @Nullable StreamedResponse open(Request request, String contentType, Duration maxSilence)
        throws IOException {
      StreamedResponse stream = transport.stream(route.url(), request, maxSilence);
      if (stream.head().status() == 200
          && stream.head().header("Content-Type").startsWith(contentType)) {
        return stream;
      }
      try (stream) {
        // A foreign body with status 200 may be endless.
        Response response = stream.head().status() == 200 ? stream.head() : stream.readAll();
        DecodedResponse refusal = ifFinal(ResponseShape.STREAM.decode(response));
        if (refusal == null) {
          return null;
        }
        throw refusal.status() == 410
            ? new HistoryGoneException(refusal.describe())
            : refusal.rejected();
      }
    }

    boolean isAtLeader() {
      return route.leader();
    }

    long epoch() {
      return route.epoch();
    }

    /** Makes the next call search for a node. */
    void abandonNode() {
      router.invalidate(route);
    }
  }

  private final Transport transport;
  private final Router router;
  private volatile boolean closed;

  Caller(Transport transport, Router router) {
    this.transport = transport;
    this.router = router;
  }

  /** Makes attempts at the leader until one has a result. */
  <T> T call(Duration timeout, Sender<T> sender) {
    Retries retries = new Retries(timeout);
    String problem = "no node has responded in time";
    Diagnosis diagnosis = Diagnosis.TIMEOUT;
    boolean redirected = false;
    boolean first = true;
    do {
      if (closed) {
        throw new UnavailableException("the client is closed");
      }
      Route route = null;
      try {
        route = router.leader(retries.attemptTimeout());
        if (retries.isOver()) {
          break;
        }
        Attempt attempt = new Attempt(route, retries, redirected || !route.leader());
        T result = sender.send(attempt);
        if (result != null) {
          return result;
        }
        DecodedResponse failure = Objects.requireNonNull(attempt.failure);
        problem = route.url() + ": " + failure.describe();
        diagnosis = diagnose(route, failure);
        redirected |= failure.status() == 307;
        if (failure.status() == 504) {
          retries.onTimeout();
        }
        if (failure.status() != 429 || !failure.fromNode()) {
          router.invalidate(route);
        }
      } catch (Router.NoRouteException none) {
        // An attempt that the deadline has cut short says less than the one before.
        if (!first && retries.isOver()) {
          break;
        }
        problem = String.valueOf(none.getMessage());
        diagnosis = none.diagnosis();
        if (diagnosis == Diagnosis.UNAUTHORIZED) {
          throw new RejectedException(401, problem);
        }
        if (none.isPermanent()) {
          break;
        }
      } catch (IOException failed) {
        problem = Diagnosis.describe(Objects.requireNonNull(route).url(), failed);
        diagnosis = Diagnosis.of(failed);
        router.invalidate(route);
        if (failed instanceof SocketTimeoutException) {
          retries.onTimeout();
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      first = false;
    } while (retries.pause());
    throw Thread.currentThread().isInterrupted()
        ? new UnavailableException("the call was interrupted")
        : new UnavailableException(problem, diagnosis);
  }

  private static Diagnosis diagnose(Route route, DecodedResponse failure) {
    if (!failure.fromNode()) {
      return Diagnosis.NOT_A_NODE;
    }
    return failure.status() == 503 && !route.leader() ? Diagnosis.NO_LEADER : Diagnosis.OTHER;
  }

  /** Makes one attempt at a follower. Null if it has no result. */
  <T> @Nullable T tryFollower(Duration timeout, Sender<T> sender) {
    Route route = null;
    try {
      route = closed ? null : router.follower(timeout);
      T result =
          route == null ? null : sender.send(new Attempt(route, new Retries(timeout), false));
      if (result != null) {
        return result;
      }
    } catch (IOException failed) {
      // The caller turns to the leader.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (route != null) {
      router.invalidate(route);
    }
    return null;
  }

  void close() {
    closed = true;
    transport.close();
  }
}
