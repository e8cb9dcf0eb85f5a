package io.quorate.http.forward;

import io.netty.channel.EventLoop;
import io.quorate.access.TlsFailure;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.wire.NodeLoad;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderSearch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests of one client connection in their order, pipelined on one connection to the
 * leader. A request that needs another {@link Lane} waits for the earlier ones. Requests also wait
 * while there is no leader, and for the {@link ResponseWindow}. A queue ends when it is empty.
 * Owned by the client connection's event loop.
 */
final class ForwardQueue implements LeaderConnectionHandler.Receiver {
  /** Backoff before the first retry. Doubles on each retry, up to {@link #MAX_BACKOFF_MILLIS}. */
  private static final long INITIAL_BACKOFF_MILLIS = 20;

  private static final long MAX_BACKOFF_MILLIS = 200;

  /**
   * How often to wait for a leader's peer URL before the client is redirected. The first heartbeat
   * may lack that URL.
   */
  private static final int MAX_WAITS_FOR_URL = 8;

  /** Interval between checks for a new leader. */
  private static final long POLL_MILLIS = 250;

  private final FollowerReplica follower;
  private final LeaderSearch search;
  private final LeaderConnections connections;
  private final NodeLoad load;
  private final ResponseWindow window = new ResponseWindow();
  private final ConnectionActivity client;
  private final EventLoop loop;
  private final Runnable onEnd;
  private final Future<?> polling;

  /** Requests to resend once none is in flight. They are older than those in {@link #sent}. */
  private final ArrayDeque<ForwardedRequest> returned = new ArrayDeque<>();

  /** Requests in flight. They are older than those in {@link #unsent}. */
  private final ArrayDeque<ForwardedRequest> sent = new ArrayDeque<>();

  private final ArrayDeque<ForwardedRequest> unsent = new ArrayDeque<>();

  /** Invariant: null if {@link #sent} is empty. */
  private @Nullable LeaderConnectionHandler connection;

  private enum State {
    READY,
    /** Waits for a leader, for the client to read, or for the end of a backoff. */
    WAITING,
    CONNECTING,
    ENDED
  }

  private State state = State.READY;

  /** Identifies the current attempt to connect. Results of earlier attempts are ignored. */
  private int attempt;

  /** The lane of the current attempt. Invariant: accepts each request in {@link #sent}. */
  private Lane lane;

  /** Withdraws the current attempt from the waiters of its pool. */
  private Runnable withdraw = () -> {};

  private int waitsForUrl;
  private long backoffMillis = INITIAL_BACKOFF_MILLIS;

  /** The next pause while the client has not read its responses. Doubles as the backoff does. */
  private long clientPauseMillis = 1;

  /** The URL of the last attempt. */
  private String leaderUrl = "";

  /** Why the latest request in {@link #returned} must be resent. */
  private String retryReason = "";

  /** Whether a request has lost its response. Until then, none in {@link #sent} is in doubt. */
  private boolean hasFailed;

  /** How many polls have found that another node leads than the one of the last attempt. */
  private int pollsSinceReplaced;

  ForwardQueue(
      FollowerReplica follower,
      LeaderConnections connections,
      NodeLoad load,
      Lane lane,
      Exchange first,
      Runnable onEnd) {
    this.follower = follower;
    this.search = follower.node().leaderSearch();
    this.connections = connections;
    this.load = load;
    this.lane = lane;
    this.client = first.traffic();
    this.loop = first.loop();
    this.onEnd = onEnd;
    this.polling =
        loop.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Adds a write that this node executes in its turn. Its body is reserved in the budget. */
  void addLocal(Exchange exchange, MemoryAccount bodies, Action write) {
    long timeoutNanos = follower.defaultTimeoutNanos();
    add(new ForwardedRequest(exchange, Lane.DEFAULT_QUORUM, timeoutNanos, bodies, () -> {}, write));
  }

  void add(ForwardedRequest request) {
    Exchange exchange = request.exchange();
    if (exchange.request().isWaitingWrite() && !request.isLocal()) {
      exchange.whenDropped(this::drop, this::endWait);
    } else {
      exchange.whenDropped(this::drop);
    }
    // A write that this node held while it was the leader gets here after later ones.
    ArrayDeque<ForwardedRequest> later = new ArrayDeque<>(0);
    while (!unsent.isEmpty() && unsent.getLast().arrivedAfter(request)) {
      later.push(unsent.removeLast());
    }
    unsent.add(request);
    unsent.addAll(later);
    advance();
  }

  private void advance() {
    refuseBehindWriteInDoubt();
    if (state != State.READY) {
      return;
    }
    LeaderConnectionHandler open = connection;
    if (open != null) {
      if (returned.isEmpty() && open.acceptsMore() && leaderUrl.equals(currentUrl())) {
        sendAll(open);
      }
    } else if (!returned.isEmpty()) {
      while (!returned.isEmpty()) {
        unsent.push(returned.removeLast());
      }
      retryLater(retryReason);
    } else {
      executeLocalRequests();
      if (unsent.isEmpty()) {
        end();
      } else if (isHeldBack()) {
        awaitClient();
      } else {
        findLeader(unsent.element());
      }
    }
  }

  private void refuseBehindWriteInDoubt() {
    if (!client.hasWriteInDoubt()) {
      return;
    }
    for (ArrayDeque<ForwardedRequest> requests : List.of(returned, unsent)) {
      take(requests, each -> WriteInDoubt.blocks(each.exchange()))
          .forEach(each -> each.decline(WriteInDoubt::refuse, leaderUrl, WriteInDoubt.REASON));
    }
  }

  private boolean isHeldBack() {
    return !unsent.isEmpty() && window.holdsBack(unsent.element());
  }

  private void awaitClient() {
    state = State.WAITING;
    loop.schedule(this::resume, clientPauseMillis, TimeUnit.MILLISECONDS);
    clientPauseMillis = Math.min(2 * clientPauseMillis, MAX_BACKOFF_MILLIS);
  }

  private void executeLocalRequests() {
    state = State.WAITING; // a refused write may be added again at once
    while (!unsent.isEmpty() && unsent.element().isLocal()) {
      unsent.remove().executeLocally();
    }
    if (state == State.WAITING) {
      state = State.READY;
    }
  }

  /**
   * A load balancer sends clients to a removed node until it notices that the node is not ready.
   */
  private Optional<LeaderAddress> target() {
    Optional<LeaderAddress> found = search.found();
    boolean forKeys = lane.isOrdered() || lane.equals(Lane.WAIT);
    return found.isEmpty() && forKeys ? search.beforeRemoval() : found;
  }

  private @Nullable String currentUrl() {
    return target().map(LeaderAddress::peerUrl).orElse(null);
  }

  private void findLeader(ForwardedRequest first) {
    lane = first.lane();
    Optional<LeaderAddress> found = target();
    String url = found.map(LeaderAddress::peerUrl).orElse(null);
    boolean waits = lane.equals(Lane.WAIT);
    if (url != null && (waits || lane.isOrdered()) && first.exchange().followsPendingWrite()) {
      retryLater("has not completed an earlier write of this connection");
    } else if (url != null) {
      connect(url, first.urgency());
    } else if (found.isPresent() && waitsForUrl++ < MAX_WAITS_FOR_URL) {
      retryLater("has not sent its URL yet");
    } else if (found.isPresent()) {
      Action redirect = new RedirectToLeader(follower);
      take(unsent, any -> true)
          .forEach(each -> each.decline(redirect, leaderUrl, "has been replaced"));
      end();
    } else {
      awaitLeader();
    }
  }

  private void awaitLeader() {
    Action refusal = exchange -> exchange.respond(RedirectToLeader.noLeader(exchange, follower));
    boolean hopeless = !search.expectsLeader() && target().isEmpty();
    take(unsent, each -> hopeless || each.remainingNanos() <= 0)
        .forEach(each -> each.decline(refusal, leaderUrl, "no leader is known"));
    if (unsent.isEmpty()) {
      end();
      return;
    }
    state = State.WAITING;
    search
        .await(unsent.element().remainingNanos())
        .whenCompleteAsync(
            (leader, rejected) -> {
              if (rejected != null) {
                giveUp(unsent, any -> true, "too many requests are waiting for a leader");
              }
              resume();
            },
            loop);
  }

  /** Retries after a backoff, except the requests whose deadline has passed. */
  private void retryLater(String reason) {
    giveUp(unsent, each -> each.remainingNanos() <= 0, reason);
    if (unsent.isEmpty()) {
      end();
      return;
    }
    state = State.WAITING;
    loop.schedule(this::resume, backoffMillis, TimeUnit.MILLISECONDS);
    backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
  }

  private void resume() {
    if (state == State.WAITING) {
      unsent.forEach(ForwardedRequest::markWaited);
      state = State.READY;
      advance();
    }
  }

  private void connect(String url, Urgency urgency) {
    leaderUrl = url;
    pollsSinceReplaced = 0;
    state = State.CONNECTING;
    int thisAttempt = ++attempt;
    Runnable withdrawThis =
        connections.acquire(
            loop,
            leader(),
            lane,
            urgency,
            (acquired, failure) -> {
              if (state != State.CONNECTING || attempt != thisAttempt) {
                if (acquired != null) {
                  acquired.returnToPool();
                }
              } else if (acquired == null) {
                connections.recordFailure();
                retryLater(describe(failure));
              } else {
                onConnected(acquired);
              }
            });
    if (attempt == thisAttempt) { // the callback may have begun the next attempt already
      withdraw = withdrawThis;
    }
  }

  private Destination leader() {
    return Destination.leader(leaderUrl, follower.node().clusterId());
  }

  private static String describe(@Nullable Throwable failure) {
    return failure instanceof ConnectionCheck.FailedCheckException check
        ? LeaderConnections.describe(check)
        : TlsFailure.describe(failure).orElse("cannot be reached");
  }

  private void stopConnecting() {
    if (state == State.CONNECTING) {
      withdraw.run();
      state = State.READY;
    }
  }

  private void onConnected(LeaderConnectionHandler acquired) {
    state = State.READY;
    if (canSend()) {
      connection = acquired;
      sendAll(acquired);
    } else {
      acquired.returnToPool();
      advance();
    }
  }

  private boolean canSend() {
    return !unsent.isEmpty()
        && !unsent.element().isLocal()
        && lane.accepts(unsent.element().lane())
        && !isHeldBack()
        && !mayOvertake(unsent.element());
  }

  /**
   * Whether the request could pass a write in doubt. That includes one that is being resent: if the
   * leader refuses the second copy, it may still apply the first.
   */
  private boolean mayOvertake(ForwardedRequest request) {
    return WriteInDoubt.blocks(request.exchange())
        || (hasFailed
            && sent.stream()
                .anyMatch(each -> each.mayApplyLate() && each.mayWriteSameKey(request)));
  }

  private void sendAll(LeaderConnectionHandler open) {
    while (open.equals(connection) && canSend()) { // a send may fail at once
      ForwardedRequest request = unsent.remove();
      sent.add(request);
      window.onSent(request);
      open.send(request.beginAttempt(open.host(), follower.node().clusterId()), this);
    }
  }

  /** Aborts an attempt that has stalled or that went to a former leader. */
  private void poll() {
    String current = currentUrl();
    boolean replaced = current != null && !current.equals(leaderUrl);
    pollsSinceReplaced = replaced ? pollsSinceReplaced + 1 : 0;
    boolean abandon = pollsSinceReplaced > 1; // which gives a former leader time to respond
    postponeHeldBack();
    Predicate<ForwardedRequest> overdue = each -> each.remainingNanos() + each.graceNanos() < 0;
    giveUp(returned, overdue, retryReason);
    if (state == State.CONNECTING && connections.isExhausted(loop, leader(), lane)) {
      take(unsent, ForwardedRequest::isUnappliedAndLate).forEach(ForwardedRequest::timeOutInQueue);
    }
    giveUp(unsent, overdue, "did not respond in time");
    unsent.forEach(ForwardedRequest::markWaited);
    LeaderConnectionHandler open = connection;
    long now = System.nanoTime();
    if (open == null) {
      if (unsent.isEmpty()) {
        end();
      } else if (state == State.CONNECTING && abandon) {
        stopConnecting();
        retryLater("no longer leads");
      } else if (state == State.CONNECTING && !unsent.element().lane().equals(lane)) {
        stopConnecting(); // the request that needed this lane has timed out
        advance();
      }
    } else if (sent.element().hasStalled(open.silenceNanos(now), leaderUrl.equals(current), now)) {
      open.fail("did not respond in time");
    } else if (abandon && sent.stream().allMatch(each -> each.mayResend() || each.waits())) {
      // Only the former leader knows the outcome of a request that cannot be resent.
      // A waiting write is better off at the new one than learning that at the end of its wait.
      open.fail("no longer leads");
    } else if (abandon && formerLeaderHangs(open.silenceNanos(now))) {
      open.fail("no longer leads, and does not respond");
    }
  }

  /**
   * Stops the clock of requests that wait only because earlier responses take time to arrive or to
   * be read. The leader would not have read these requests yet.
   */
  private void postponeHeldBack() {
    long pollNanos = TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
    LeaderConnectionHandler open = connection;
    if (isHeldBack() && (open == null || open.silenceNanos(System.nanoTime()) < pollNanos)) {
      unsent.forEach(each -> each.postponeDeadline(pollNanos));
    }
  }

  /**
   * A former leader gets only the default timeout. With a client's own, one that hangs could block
   * the later requests of this queue for an hour.
   */
  private boolean formerLeaderHangs(long silenceNanos) {
    long replacedNanos = TimeUnit.MILLISECONDS.toNanos(pollsSinceReplaced * POLL_MILLIS);
    return Math.min(silenceNanos, replacedNanos)
        > follower.defaultTimeoutNanos() + sent.element().graceNanos();
  }

  @Override
  public @Nullable BufferedBody newLargeBody() {
    ForwardedRequest request = sent.element();
    return request.isDownload() ? null : new BufferedBody(request.exchange(), load);
  }

  @Override
  public void onResponse(Response response) {
    if (state == State.ENDED) {
      response.release();
      return;
    }
    ForwardedRequest request = takeSent();
    String reason = request.retryReason(response);
    if (reason == null) {
      backoffMillis = INITIAL_BACKOFF_MILLIS;
      clientPauseMillis = 1;
      window.onResponse(request, response.retainedBytes());
      giveUpOvertakenBy(request);
      relay(request, response);
    } else {
      request.prepareRetry(response);
      response.release();
      retryReason = reason;
      returned.add(request);
    }
    advance();
  }

  private void relay(ForwardedRequest request, Response response) {
    if (response.parts() instanceof BufferedBody body && body.isDiscarded()) {
      request.onResponseDiscarded();
      request.decline(
          exchange -> exchange.refuse(NodeLoad.largeResponsesFull()),
          leaderUrl,
          "its response does not fit into this node's memory");
    } else {
      request.complete(leaderUrl, response);
    }
  }

  @Override
  public void onFailure(String reason) {
    if (state == State.ENDED) {
      return;
    }
    ForwardedRequest request = takeSent();
    request.onResponseLost();
    hasFailed = true;
    connections.recordFailure();
    if (request.mayResend()) {
      retryReason = reason;
      returned.add(request);
      // The leader may have kept this write and not an earlier one, whose copy would overwrite it.
      giveUp(returned, each -> !each.equals(request) && each.mayWriteSameKey(request), reason);
    } else {
      giveUpOvertakenBy(request);
      request.giveUp(leaderUrl, reason);
    }
    advance();
  }

  private ForwardedRequest takeSent() {
    if (sent.size() == 1) {
      connection = null;
    }
    ForwardedRequest request = sent.remove();
    window.onEnded(request);
    return request;
  }

  /** A write that is resent after a later one has completed could overwrite it. */
  private void giveUpOvertakenBy(ForwardedRequest completed) {
    if (!returned.isEmpty() && completed.exchange().request().isWrite()) {
      giveUp(returned, each -> each.exchange().request().isWrite(), retryReason);
    }
  }

  private void giveUp(
      ArrayDeque<ForwardedRequest> from, Predicate<ForwardedRequest> filter, String reason) {
    take(from, filter).forEach(each -> each.giveUp(leaderUrl, reason));
  }

  /** Removes requests before they get responses, which may close the client's connection. */
  private static List<ForwardedRequest> take(
      ArrayDeque<ForwardedRequest> from, Predicate<ForwardedRequest> filter) {
    List<ForwardedRequest> taken = new ArrayList<>();
    for (int left = from.size(); left > 0; left--) {
      ForwardedRequest request = from.remove();
      (filter.test(request) ? taken : from).add(request);
    }
    return taken;
  }

  /** Ends a waiting write, which the leader withdraws when its connection closes. */
  private void endWait() {
    sent.forEach(ForwardedRequest::onResponseLost);
    for (ArrayDeque<ForwardedRequest> requests : List.of(returned, sent, unsent)) {
      giveUp(requests, any -> true, "the node that forwards to it is stopping");
    }
    abandon(/* cancelsWait= */ true);
  }

  /** Handles a client disconnect. The leader still executes whatever it has received. */
  private void drop() {
    abandon(
        !lane.isOrdered()
            || lane.equals(Lane.AWAITED_VERSION)
            || sent.stream().anyMatch(ForwardedRequest::waits));
  }

  /**
   * @param cancelsWait whether the leader has to learn of it, which takes closing the connection
   */
  private void abandon(boolean cancelsWait) {
    end();
    for (ArrayDeque<ForwardedRequest> requests : List.of(returned, sent, unsent)) {
      requests.forEach(ForwardedRequest::release);
      requests.clear();
    }
    LeaderConnectionHandler open = connection;
    connection = null;
    if (open != null && cancelsWait) {
      open.fail("the client disconnected");
    } else if (open != null) {
      open.discardResponses(follower.defaultTimeoutNanos());
    }
  }

  private void end() {
    stopConnecting();
    if (state != State.ENDED) {
      state = State.ENDED;
      polling.cancel(false);
      onEnd.run();
    }
  }
}
