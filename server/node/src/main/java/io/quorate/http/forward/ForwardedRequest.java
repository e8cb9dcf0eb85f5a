package io.quorate.http.forward;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.quorate.core.data.Key;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.SampledExchange;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.http.text.WaitParameters;
import io.quorate.memory.MemoryAccount;
import io.quorate.peer.format.Formats;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One request in a {@link ForwardQueue}, and what is known about its outcome. The request may be
 * resent if the leader cannot have executed it or if it is idempotent. Owned by the client
 * connection's event loop.
 */
final class ForwardedRequest {
  private static final byte[] NO_BODY = {};

  /** Statuses that reject a write but allow a retry. */
  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(429, 503, 507);

  /** Time allowed after the deadline for the leader's response to arrive. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Grace period for administrative requests, because a digest of all data can be slow. */
  private static final long LONG_GRACE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** For a larger body, the leader is requested to report its progress. */
  private static final int SMALL_BODY_BYTES = 1 << 10;

  /** The slowest upload to a leader that reports no progress, such as one behind a proxy. */
  private static final long MIN_BYTES_PER_SECOND = 16 << 10;

  private static final Pattern REDIRECT_TICKET =
      Pattern.compile("(?m)^location: .*&ticket=([0-9]{1,18})$");

  private static final byte[] GET_OPERATION = "\"get\"".getBytes(StandardCharsets.US_ASCII);

  /** The wait of a write for which this node has no place among its waiting ones. */
  private static final long SHORTEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Exchange exchange;
  private final Lane lane;
  private final MemoryAccount bodies;
  private final Runnable releaseShare;
  private final long startNanos;
  private final boolean mayReturnValues;

  /** Such a timeout is never replaced, so that the leader rejects it. */
  private final boolean hasInvalidTimeout;

  private long deadlineNanos;

  /** Executes the request if it arrived after this node became the leader; else null. */
  private final @Nullable Action local;

  /** Null unless the request is a valid waiting write. */
  private @Nullable WaitParameters wait;

  /** Credits the head to the node's budget of waits. Null once that is done. */
  private @Nullable Runnable releaseHead;

  private byte[] body;
  private long sentNanos;

  /** The timeout that the leader was given. */
  private long timeoutNanos;

  /** Whether an earlier attempt may have applied the write. */
  private boolean mayBeApplied;

  /**
   * Whether a leader may yet receive or execute an earlier attempt. Invariant: only if {@link
   * #mayBeApplied}.
   */
  private boolean mayApplyLate;

  /** Whether part of the timeout has been used up. */
  private boolean waited;

  /**
   * Whether a read with {@code min_version} is sent as an ordinary read that does not wait. The
   * leader mostly has the revision, and such a read must not queue behind those that do wait.
   */
  private boolean probing;

  /**
   * @param bodies the budget in which the caller has reserved the body
   * @param releaseShare credits the request to the share of its lane
   */
  ForwardedRequest(
      Exchange exchange,
      Lane lane,
      long defaultTimeoutNanos,
      MemoryAccount bodies,
      Runnable releaseShare,
      @Nullable Action local) {
    this.exchange = exchange;
    this.body = exchange.body();
    this.bodies = bodies;
    this.lane = lane;
    this.releaseShare = releaseShare;
    this.local = local;
    this.releaseHead = exchange.waits().charge(exchange, 0);
    exchange.traffic().addRetained(body.length);
    long now = System.nanoTime();
    this.startNanos = exchange.startNanos(now);
    this.waited = startNanos != now;
    ValidationErrors errors = new ValidationErrors();
    this.timeoutNanos =
        Parameters.timeoutNanos(exchange.request().query(), defaultTimeoutNanos, errors);
    this.hasInvalidTimeout = errors.any();
    this.wait = exchange.request().isWaitingWrite() ? parseWait(exchange.request().query()) : null;
    if (wait != null && !lane.equals(Lane.WAIT)) {
      this.wait = new WaitParameters(SHORTEST_WAIT_NANOS, SHORTEST_WAIT_NANOS, wait.ticket());
    }
    this.probing = lane.equals(Lane.AWAITED_VERSION);
    this.mayReturnValues = local == null && wait == null && requestsValues(exchange);
    this.deadlineNanos = startNanos + waitNanos() + timeoutNanos;
  }

  /**
   * Reserves the body of a request that is about to be queued, or refuses the request. Waiting
   * clients do not keep administrators out.
   */
  static boolean admit(Exchange exchange, MemoryAccount bodies) {
    if (!exchange.waits().admits(exchange) && exchange.match().permission() != Permission.ADMIN) {
      exchange.refuse(WaitBudget.full());
      return false;
    }
    if (!bodies.reserve(exchange.body().length)) {
      exchange.respond(BodyLimitHandler.overBudget(exchange));
      return false;
    }
    return true;
  }

  private static @Nullable WaitParameters parseWait(Query query) {
    ValidationErrors errors = new ValidationErrors();
    WaitParameters parsed = WaitParameters.of(query, errors);
    return errors.any() ? null : parsed;
  }

  /** Guesses for a batch, which a follower does not parse. Only the pace depends on the guess. */
  private static boolean requestsValues(Exchange exchange) {
    if (!exchange.request().isWrite()) {
      return !exchange.request().isHead() && exchange.request().route().isForKeys();
    }
    return exchange.request().route() == Route.BATCH
        && ByteBufUtil.indexOf(
                Unpooled.wrappedBuffer(GET_OPERATION), Unpooled.wrappedBuffer(exchange.body()))
            >= 0;
  }

  /** Whether the response may be much larger than the request. */
  boolean mayReturnValues() {
    return mayReturnValues;
  }

  /** Whether the response may be too large to buffer. */
  boolean isDownload() {
    return exchange.request().route().streaming() == Route.Streaming.DOWNLOAD;
  }

  /** Whether the client wants to wait, but the lane for that was full. */
  private boolean isWaitCutShort() {
    return wait != null && !lane.equals(Lane.WAIT);
  }

  private long waitNanos() {
    return wait == null ? 0 : wait.pollNanos();
  }

  boolean waits() {
    return wait != null;
  }

  /** Ends a probe, and takes a waiting write's place at a former leader to the next attempt. */
  void prepareRetry(Response response) {
    probing = false;
    Matcher ticket = REDIRECT_TICKET.matcher(response.fields());
    if (wait != null && ticket.find()) {
      wait = wait.withTicket(Long.parseLong(ticket.group(1)));
    }
  }

  Exchange exchange() {
    return exchange;
  }

  Lane lane() {
    return probing ? Lane.READ : lane;
  }

  boolean arrivedAfter(ForwardedRequest other) {
    return startNanos - other.startNanos > 0;
  }

  long remainingNanos() {
    return deadlineNanos - System.nanoTime();
  }

  void postponeDeadline(long nanos) {
    deadlineNanos += nanos;
  }

  Urgency urgency() {
    return Urgency.of(exchange.request().keepsOrFreesLock(), startNanos, deadlineNanos);
  }

  void markWaited() {
    waited = true;
  }

  boolean isLocal() {
    return local != null;
  }

  void executeLocally() {
    exchange.body(body);
    exchange.markWaitStart(startNanos);
    try {
      Objects.requireNonNull(local).handle(exchange);
    } catch (RuntimeException bug) {
      exchange.fail(bug);
    }
    exchange.dropBody();
    release();
  }

  /**
   * Builds the request of an attempt that begins now.
   *
   * @param clusterId lets a node of another cluster refuse the request; null if there is none yet
   */
  OutgoingRequest beginAttempt(String host, @Nullable String clusterId) {
    sentNanos = System.nanoTime();
    if (waited) {
      timeoutNanos = Math.max(0, Math.min(timeoutNanos, remainingNanos()));
    }
    var request = new OutgoingRequest.Builder(exchange.request().method(), target(), host);
    ForwardedHeaders.addTo(request, exchange);
    if (clusterId != null) {
      request.field(ForwardedHeaders.CLUSTER, clusterId);
    }
    if (body.length > SMALL_BODY_BYTES) {
      request.field(HttpHeaderNames.CONNECTION, Formats.PROGRESS);
    }
    return request.build(body);
  }

  /** Returns the path and query, with the timeout and the wait reduced to the remaining time. */
  private String target() {
    if (hasInvalidTimeout || (!waited && !probing && !isWaitCutShort())) {
      return exchange.request().target();
    }
    Query query =
        wait == null
            ? exchange.request().query()
            : wait.resume(exchange.request().query(), sentNanos - startNanos);
    long leftMillis = probing ? 1 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNanos));
    return exchange.request().with(query.with(QueryParameter.TIMEOUT, leftMillis + "ms")).target();
  }

  /**
   * Whether the current attempt has made no progress for too long. The leader's timeout begins only
   * when the whole request has arrived.
   *
   * @param silenceNanos the time since the last byte from the leader
   * @param stillLeads whether the receiver is still known to lead
   */
  boolean hasStalled(long silenceNanos, boolean stillLeads, long nowNanos) {
    long sinceSentNanos = nowNanos - sentNanos;
    long uploadNanos =
        stillLeads && silenceNanos >= sinceSentNanos
            ? TimeUnit.SECONDS.toNanos(body.length) / MIN_BYTES_PER_SECOND
            : 0;
    return Math.min(silenceNanos, sinceSentNanos)
        > uploadNanos + waitNanos() + timeoutNanos + graceNanos();
  }

  long graceNanos() {
    return exchange.request().route().isForKeys() ? GRACE_NANOS : LONG_GRACE_NANOS;
  }

  /** Why the request must be resent after this response; null if the response is final. */
  @Nullable String retryReason(Response response) {
    if (response.status().equals(HttpResponseStatus.TEMPORARY_REDIRECT)) {
      return "no longer leads";
    }
    if (probing
        && response.status().codeClass() == HttpStatusClass.SERVER_ERROR
        && remainingNanos() > 0) {
      return "has not reached min_version";
    }
    // A not_applied outcome holds for this attempt only.
    return mayBeApplied && RETRYABLE_STATUSES.contains(response.status().code())
        ? "is currently rejecting writes"
        : null;
  }

  /** Completes the request with the leader's final response. */
  void complete(String leaderUrl, Response response) {
    if (mayBeApplied && response.status().codeClass() == HttpStatusClass.CLIENT_ERROR) {
      response.release();
      giveUp(
          leaderUrl,
          "refused a second copy of the request with "
              + response.status()
              + ", but the first may still be applied");
    } else if (isWaitCutShort()
        && response.status().equals(HttpResponseStatus.PRECONDITION_FAILED)) {
      response.release();
      release();
      exchange.refuse(
          Problem.of(
              ErrorCode.TOO_MANY_WAITING,
              "the condition does not hold, and too many writes wait through this node already"));
    } else {
      exchange.countAs(0); // the leader has counted it
      if (exchange instanceof SampledExchange sampled) {
        sampled.markRelayed(waited);
      }
      release();
      exchange.respond(response);
    }
  }

  /** The leader has responded, but this node could not keep the response. */
  void onResponseDiscarded() {
    mayBeApplied |= exchange.request().isWrite();
  }

  /** The attempt has ended without a response. */
  void onResponseLost() {
    mayBeApplied |= exchange.request().isWrite();
    mayApplyLate = mayBeApplied;
  }

  boolean mayApplyLate() {
    return mayApplyLate;
  }

  /** Whether both are writes, unless each names another key. A follower parses no batch. */
  boolean mayWriteSameKey(ForwardedRequest other) {
    if (!exchange.request().isWrite() || !other.exchange.request().isWrite()) {
      return false;
    }
    Key key = singleKey();
    Key otherKey = other.singleKey();
    return key == null || otherKey == null || key.equals(otherKey);
  }

  /** Null unless the path names a valid key. */
  private @Nullable Key singleKey() {
    if (exchange.request().route().permission().keys() != Permission.Keys.IN_PATH) {
      return null;
    }
    ValidationErrors errors = new ValidationErrors();
    Key key = exchange.request().key(errors);
    return errors.any() ? null : key;
  }

  /** Only writes of keys honor an idempotency key. */
  boolean mayResend() {
    return !exchange.request().isWrite()
        || (exchange.request().route().isForKeys() && exchange.request().hasIdempotencyKey());
  }

  /** Responds as a follower that does not forward, unless the write may have been applied. */
  void decline(Action refusal, String leaderUrl, String reason) {
    if (mayBeApplied) {
      giveUp(leaderUrl, reason);
    } else {
      release();
      refusal.handle(exchange);
    }
  }

  /** Whether this is a write of keys that no leader has applied, and whose timeout has passed. */
  boolean isUnappliedAndLate() {
    return exchange.request().isWrite()
        && exchange.request().route().isForKeys()
        && !mayBeApplied
        && !isLocal()
        && remainingNanos() <= 0;
  }

  /** Refuses the write with the code that makes clients give their next attempt more time. */
  void timeOutInQueue() {
    release();
    exchange.refuse(
        Problem.of(
            ErrorCode.QUEUE_TIMEOUT,
            "all connections to the leader were in use until the timeout; send the write again"));
  }

  void giveUp(String leaderUrl, String reason) {
    release();
    // A waiting write holds up no later one.
    if (mayApplyLate
        && exchange.request().route().isForKeys()
        && !exchange.request().isWaitingWrite()) {
      exchange.traffic().markWriteInDoubt();
    }
    String leader = leaderUrl.isEmpty() ? "the leader" : "the leader at " + leaderUrl;
    String detail = leader + ": " + reason;
    exchange.respond(
        mayBeApplied
            ? Problem.of(ErrorCode.OUTCOME_UNKNOWN, detail)
                .outcome(Problem.Outcome.UNKNOWN)
                .toResponse()
            : exchange.refusal(Problem.of(ErrorCode.NOT_LEADING, detail)));
  }

  void release() {
    bodies.release(body.length);
    exchange.traffic().addRetained(-body.length);
    body = NO_BODY;
    if (releaseHead != null) {
      releaseShare.run();
      releaseHead.run();
      releaseHead = null;
    }
  }
}
