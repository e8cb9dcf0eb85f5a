package io.quorate.http.forward;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.keys.ToLeader;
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
 * One request on its way to the leader. It waits while there is none, and is sent again if the
 * leader cannot have carried it out, or may carry it out twice. Owned by the loop of its client.
 */
final class ForwardedRequest implements LeaderConnectionHandler.Receiver {

  private static final byte[] NO_BODY = {};
  private static final String IDEMPOTENCY_KEY = "idempotency-key";

  /** Statuses of writes that may be tried again. */
  private static final Set<Integer> REFUSALS = Set.of(429, 503, 507);

  /** Before it is sent again; twice as long each time, up to the second. */
  private static final long FIRST_PAUSE_MILLIS = 20;

  private static final long LONGEST_PAUSE_MILLIS = 200;

  /** How often it looks whether another node leads by now. */
  private static final long LOOK_MILLIS = 250;

  /** The leader answers by the deadline, but the answer has to arrive. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Digests of all data may take long. */
  private static final long LONG_GRACE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final Exchange exchange;
  private byte[] body;
  private final long deadlineNanos;
  private final FollowerReplica follower;
  private final LeaderSearch search;
  private final LeaderConnections connections;
  private final ReceivedBytes bodies;
  private final EventLoop loop;

  /** Counts what it has begun: what comes of an earlier attempt is ignored. */
  private int attempt;

  private long pauseMillis = FIRST_PAUSE_MILLIS;

  /** Where it was sent last. */
  private String asked = "";

  /** Null unless an answer is awaited on it. */
  private @Nullable LeaderConnectionHandler connection;

  /** Whether a write may have been carried out. */
  private boolean mayBeApplied;

  /** Whether its timeout is no longer all there. */
  private boolean waited;

  private boolean over;

  private @Nullable Future<?> nextLook;

  /**
   * @param waited whether it has waited before, so that less than its timeout is left
   */
  ForwardedRequest(
      Exchange exchange,
      long deadlineNanos,
      boolean waited,
      FollowerReplica follower,
      LeaderConnections connections,
      ReceivedBytes bodies) {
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

  /** Sends it to the leader, as soon as one is known. */
  void find() {
    if (over) {
      return;
    }
    Optional<LeaderAddress> found = search.found();
    if (found.isPresent()) {
      String url = found.get().forNodes();
      if (url == null && mayBeApplied) {
        giveUp("has been replaced");
      } else if (url == null) {
        end();
        new ToLeader(follower).handle(exchange);
      } else {
        ask(url);
      }
    } else if (search.isPromising() && leftNanos() > 0) {
      waited = true;
      search.await(leftNanos()).whenCompleteAsync(this::findAfterWait, loop);
    } else if (mayBeApplied) {
      giveUp("no leader is known");
    } else {
      end();
      exchange.respond(ToLeader.unknown(exchange, follower));
    }
  }

  private void findAfterWait(@Nullable Object next, @Nullable Throwable tooManyWait) {
    if (tooManyWait == null) {
      find();
    } else if (!over) {
      giveUp("too many requests wait for it");
    }
  }

  private long leftNanos() {
    return deadlineNanos - System.nanoTime();
  }

  private void ask(String url) {
    asked = url;
    int present = ++attempt;
    lookLater(present, false);
    connections.take(
        loop,
        url,
        exchange.target().path().equals(Paths.FIGURES),
        (taken, failure) -> {
          if (over || attempt != present) {
            if (taken != null) {
              taken.giveBack();
            }
          } else if (taken == null) {
            later("cannot be reached");
          } else {
            connection = taken;
            taken.send(ForwardedHeaders.request(exchange, target(), taken.host(), body), this);
          }
        });
  }

  /** Path and query. The leader gets what is left of the timeout. */
  private String target() {
    if (!waited) {
      return exchange.target().at("");
    }
    StringBuilder query = new StringBuilder();
    for (String pair : exchange.query().text().split("&", -1)) {
      if (!pair.isEmpty() && !new Query(pair).namesBut(List.of("timeout")).isEmpty()) {
        query.append(pair).append('&');
      }
    }
    long leftMillis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(leftNanos()));
    return exchange.target().with(query + "timeout=" + leftMillis + "ms").at("");
  }

  private void lookLater(int present, boolean replaced) {
    nextLook = loop.schedule(() -> look(present, replaced), LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Ends an attempt that takes too long, or that went to a node which no longer leads.
   *
   * @param before whether another node led at the last look: the former leader gets the time to
   *     answer
   */
  private void look(int present, boolean before) {
    if (over || attempt != present) {
      return;
    }
    long graceNanos = exchange.isOfKeys() ? GRACE_NANOS : LONG_GRACE_NANOS;
    boolean late = leftNanos() + graceNanos < 0;
    boolean replaced =
        search.found().map(LeaderAddress::forNodes).filter(url -> !url.equals(asked)).isPresent();
    // Only the former leader knows the outcome of a request that cannot be resent.
    boolean movesOn = before && replaced && (connection == null || mayResend());
    if (!late && !movesOn) {
      lookLater(present, replaced);
      return;
    }
    String why = late ? "has not answered in time" : "no longer leads";
    LeaderConnectionHandler open = connection;
    if (open == null) {
      later(why);
    } else {
      open.fail(why);
    }
  }

  @Override
  public void answered(Response answer) {
    connection = null;
    if (over) {
      answer.release();
    } else if (answer.status().equals(HttpResponseStatus.TEMPORARY_REDIRECT)) {
      answer.release();
      later("no longer leads");
    } else if (mayBeApplied && REFUSALS.contains(answer.status().code())) {
      answer.release(); // it says that nothing was applied, which is only true of this attempt
      later("refuses writes at present");
    } else if (mayBeApplied && answer.status().codeClass() == HttpStatusClass.CLIENT_ERROR) {
      answer.release();
      giveUp(
          "refused a second copy of the request with "
              + answer.status()
              + ", but the first may still be applied");
    } else {
      end();
      exchange.respond(answer);
    }
  }

  @Override
  public void broken(String why) {
    connection = null;
    if (over) {
      return;
    }
    mayBeApplied |= !isRead();
    if (mayResend()) {
      later(why);
    } else {
      giveUp(why);
    }
  }

  private boolean isRead() {
    return exchange.method().equals(HttpMethod.GET) || exchange.method().equals(HttpMethod.HEAD);
  }

  /** Only writes of keys honor an idempotency key. */
  private boolean mayResend() {
    return isRead() || (exchange.isOfKeys() && exchange.headers().contains(IDEMPOTENCY_KEY));
  }

  /** Sends it again after a pause, if there is time. */
  private void later(String why) {
    endAttempt();
    waited = true;
    if (leftNanos() <= 0) {
      giveUp(why);
      return;
    }
    loop.schedule(this::find, pauseMillis, TimeUnit.MILLISECONDS);
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  private void giveUp(String why) {
    end();
    String leader = asked.isEmpty() ? "the leader" : "the leader at " + asked;
    Problem problem = Problem.unavailable(leader + ": " + why);
    exchange.respond(
        mayBeApplied
            ? problem.outcome(Problem.Outcome.UNKNOWN).counted(RequestOutcome.UNKNOWN).toResponse()
            : exchange.refusal(problem.counted(RequestOutcome.NOT_LEADING)));
  }

  /** The client has gone. What the leader has received, it carries out. */
  private void drop() {
    if (!over) {
      end();
      LeaderConnectionHandler open = connection;
      if (open != null) {
        open.fail("the client has gone");
      }
    }
  }

  private void end() {
    over = true;
    endAttempt();
    bodies.release(body.length);
    body = NO_BODY; // something may refer to this request until its timeout
  }

  private void endAttempt() {
    attempt++;
    Future<?> scheduled = nextLook;
    if (scheduled != null) {
      scheduled.cancel(false);
      nextLook = null;
    }
  }
}
