package io.quorate.http.forward;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.quorate.access.TlsFailure;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.http.exchange.BodyBudget;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.RedirectToLeader;
import io.quorate.http.text.Query;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderSearch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request being forwarded to the leader. The request waits while there is no leader, and is
 * retried if the leader cannot have executed it or if it is idempotent. Owned by the client
 * connection's event loop.
 */
final class ForwardedRequest implements LeaderConnectionHandler.Receiver {

  private static final byte[] NO_BODY = {};
  private static final String IDEMPOTENCY_KEY = "idempotency-key";

  /** Statuses that reject a write but allow a retry. */
  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(429, 503, 507);

  /** Backoff before the first retry. Doubles on each retry, up to {@link #MAX_BACKOFF_MILLIS}. */
  private static final long INITIAL_BACKOFF_MILLIS = 20;

  private static final long MAX_BACKOFF_MILLIS = 200;

  /**
   * How often to wait for a leader's peer URL before the client is redirected. The first heartbeat
   * may lack that URL, and release 0.1 may never send it.
   */
  private static final int MAX_WAITS_FOR_URL = 8;

  /** Interval between checks for a new leader. */
  private static final long POLL_MILLIS = 250;

  /** Time allowed after the deadline for the leader's response to arrive. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Grace period for administrative requests, because a digest of all data can be slow. */
  private static final long LONG_GRACE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final Exchange exchange;
  private byte[] body;
  private final long deadlineNanos;
  private final FollowerReplica follower;
  private final LeaderSearch search;
  private final LeaderConnections connections;
  private final BodyBudget bodies;
  private final EventLoop loop;

  /** Identifies the current attempt. Results of earlier attempts are ignored. */
  private int attempt;

  private int waitsForUrl;
  private long backoffMillis = INITIAL_BACKOFF_MILLIS;

  /** The URL of the last attempt. */
  private String leaderUrl = "";

  /** The connection on which a response is awaited, or null. */
  private @Nullable LeaderConnectionHandler connection;

  /** Whether an earlier attempt may have applied the write. */
  private boolean mayBeApplied;

  /** Whether part of the timeout has been used up. */
  private boolean waited;

  private boolean done;

  private @Nullable Future<?> nextPoll;

  /**
   * @param waited whether the request has already used part of its timeout
   */
  ForwardedRequest(
      Exchange exchange,
      long deadlineNanos,
      boolean waited,
      FollowerReplica follower,
      LeaderConnections connections,
      BodyBudget bodies) {
    this.exchange = exchange;
    this.body = exchange.body();
    this.deadlineNanos = deadlineNanos;
    this.waited = waited;
    this.follower = follower;
    this.search = follower.node().leaderSearch();
    this.connections = connections;
    this.bodies = bodies;
    this.loop = exchange.loop();
    exchange.whenDropped(this::drop);
  }

  /** Sends the request to the leader as soon as one is known. */
  void sendToLeader() {
    if (done) {
      return;
    }
    Optional<LeaderAddress> found = search.found();
    if (found.isPresent()) {
      String url = found.get().peerUrl();
      if (url == null && waitsForUrl < MAX_WAITS_FOR_URL) {
        waitsForUrl++;
        retryLater("has not sent its URL yet");
      } else if (url == null && mayBeApplied) {
        giveUp("has been replaced");
      } else if (url == null) {
        finish();
        new RedirectToLeader(follower).handle(exchange);
      } else {
        sendTo(url);
      }
    } else if (search.expectsLeader() && remainingNanos() > 0) {
      waited = true;
      search.await(remainingNanos()).whenCompleteAsync(this::afterLeaderWait, loop);
    } else if (mayBeApplied) {
      giveUp("no leader is known");
    } else {
      finish();
      exchange.respond(RedirectToLeader.noLeader(exchange, follower));
    }
  }

  private void afterLeaderWait(@Nullable Object next, @Nullable Throwable rejected) {
    if (rejected == null) {
      sendToLeader();
    } else if (!done) {
      giveUp("too many requests are waiting for a leader");
    }
  }

  private long remainingNanos() {
    return deadlineNanos - System.nanoTime();
  }

  private void sendTo(String url) {
    leaderUrl = url;
    int thisAttempt = ++attempt;
    schedulePoll(thisAttempt, false);
    connections.acquire(
        loop,
        url,
        lane(),
        (acquired, failure) -> {
          if (done || attempt != thisAttempt) {
            if (acquired != null) {
              acquired.returnToPool();
            }
          } else if (acquired == null) {
            retryLater(TlsFailure.describe(failure).orElse("cannot be reached"));
          } else {
            connection = acquired;
            acquired.send(
                ForwardedHeaders.request(exchange, target(), acquired.host(), body), this);
          }
        });
  }

  private LeaderConnections.Lane lane() {
    String path = exchange.target().path();
    if (path.equals(Paths.FIGURES) || path.equals(Paths.SNAPSHOT)) {
      return LeaderConnections.Lane.STREAM;
    }
    Permission permission = exchange.match().permission();
    return permission == Permission.ADMIN || permission == Permission.METRICS
        ? LeaderConnections.Lane.CONTROL
        : LeaderConnections.Lane.DATA;
  }

  /** Returns the path and query, with the timeout reduced to the remaining time. */
  private String target() {
    if (!waited) {
      return exchange.target().at("");
    }
    StringBuilder query = new StringBuilder();
    for (String pair : exchange.query().text().split("&", -1)) {
      if (!pair.isEmpty() && !new Query(pair).namesExcept(List.of("timeout")).isEmpty()) {
        query.append(pair).append('&');
      }
    }
    long leftMillis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(remainingNanos()));
    return exchange.target().with(query + "timeout=" + leftMillis + "ms").at("");
  }

  private void schedulePoll(int thisAttempt, boolean replaced) {
    nextPoll = loop.schedule(() -> poll(thisAttempt, replaced), POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Aborts an attempt that is overdue or that went to a former leader.
   *
   * @param replacedAtLastPoll whether the previous poll already saw a new leader. Waiting for a
   *     second poll gives the former leader time to respond
   */
  private void poll(int thisAttempt, boolean replacedAtLastPoll) {
    if (done || attempt != thisAttempt) {
      return;
    }
    long graceNanos = exchange.isKeyValueRequest() ? GRACE_NANOS : LONG_GRACE_NANOS;
    boolean late = remainingNanos() + graceNanos < 0;
    boolean replaced =
        search
            .found()
            .map(LeaderAddress::peerUrl)
            .filter(url -> !url.equals(leaderUrl))
            .isPresent();
    // Only the former leader knows the outcome of a request that cannot be resent.
    boolean abandon = replacedAtLastPoll && replaced && (connection == null || mayResend());
    if (!late && !abandon) {
      schedulePoll(thisAttempt, replaced);
      return;
    }
    String reason = late ? "did not respond in time" : "no longer leads";
    LeaderConnectionHandler open = connection;
    if (open == null) {
      retryLater(reason);
    } else {
      open.fail(reason);
    }
  }

  @Override
  public void onResponse(Response response) {
    connection = null;
    if (done) {
      response.release();
    } else if (response.status().equals(HttpResponseStatus.TEMPORARY_REDIRECT)) {
      response.release();
      retryLater("no longer leads");
    } else if (mayBeApplied && RETRYABLE_STATUSES.contains(response.status().code())) {
      response.release(); // its not_applied outcome holds for this attempt only
      retryLater("is currently rejecting writes");
    } else if (mayBeApplied && response.status().codeClass() == HttpStatusClass.CLIENT_ERROR) {
      response.release();
      giveUp(
          "refused a second copy of the request with "
              + response.status()
              + ", but the first may still be applied");
    } else {
      finish();
      exchange.respond(response);
    }
  }

  @Override
  public void onFailure(String reason) {
    connection = null;
    if (done) {
      return;
    }
    mayBeApplied |= exchange.isWrite();
    if (mayResend()) {
      retryLater(reason);
    } else {
      giveUp(reason);
    }
  }

  /** Only writes of keys honor an idempotency key. */
  private boolean mayResend() {
    return !exchange.isWrite()
        || (exchange.isKeyValueRequest() && exchange.headers().contains(IDEMPOTENCY_KEY));
  }

  /** Retries after a backoff, unless the deadline has passed. */
  private void retryLater(String reason) {
    endAttempt();
    waited = true;
    if (remainingNanos() <= 0) {
      giveUp(reason);
      return;
    }
    loop.schedule(this::sendToLeader, backoffMillis, TimeUnit.MILLISECONDS);
    backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
  }

  private void giveUp(String reason) {
    finish();
    String leader = leaderUrl.isEmpty() ? "the leader" : "the leader at " + leaderUrl;
    Problem problem = Problem.unavailable(leader + ": " + reason);
    exchange.respond(
        mayBeApplied
            ? problem
                .outcome(Problem.Outcome.UNKNOWN)
                .countedAs(RequestOutcome.UNKNOWN)
                .toResponse()
            : exchange.refusal(problem.countedAs(RequestOutcome.NOT_LEADING)));
  }

  /** Handles a client disconnect. The leader still executes whatever it has received. */
  private void drop() {
    if (!done) {
      finish();
      LeaderConnectionHandler open = connection;
      if (open != null) {
        open.fail("the client disconnected");
      }
    }
  }

  private void finish() {
    done = true;
    endAttempt();
    bodies.release(body.length);
    body = NO_BODY; // this request may stay referenced until its timeout
  }

  private void endAttempt() {
    attempt++;
    Future<?> scheduled = nextPoll;
    if (scheduled != null) {
      scheduled.cancel(false);
      nextPoll = null;
    }
  }
}
