package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.access.Client;
import io.quorate.http.text.Query;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its eventual response. Owned by the connection's event loop; other threads may
 * call the methods that are marked thread-safe.
 */
public sealed class Exchange permits SampledExchange {

  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
  private static final byte[] NO_BODY = {};

  private final Connection connection;

  /** Replaced only by a copy with another query or fewer headers, so any thread may read either. */
  private Request request;

  private Routes.@Nullable Match match;
  private byte[] body = NO_BODY;

  /**
   * The body of a peer's request if it is in a pooled buffer, which is valid during dispatch only.
   */
  private @Nullable ByteBuf lentBody;

  /** Whether the client waits for 100 Continue before sending the body. */
  private boolean awaitsContinue;

  private int operations = 1;

  private boolean readOnlyBatch;

  /** Null until the response is set. */
  private @Nullable Response response;

  private @Nullable Runnable onDrop;
  private boolean audited;

  /** When the request began waiting for a leader; 0 if it has not waited. */
  private long waitStartNanos;

  public Exchange(Connection connection, Request request) {
    this.connection = connection;
    this.request = request;
  }

  /** Thread-safe. */
  public Request request() {
    return request;
  }

  /**
   * Returns the Location that redirects this request to another node. A TLS client is never
   * redirected to plaintext.
   *
   * @param url the node's URL, without a trailing slash
   */
  public String locationAt(String url) {
    return (caller().isEncrypted() ? url.replaceFirst("^http:", "https:") : url) + request.target();
  }

  /** Replaces the query, for a request that goes on at another node. */
  public void setQuery(Query query) {
    request = request.with(query);
  }

  /** Records that this batch changes nothing, so a refusal may replace its response. */
  public void markReadOnlyBatch() {
    readOnlyBatch = true;
  }

  public boolean isReadOnlyBatch() {
    return readOnlyBatch;
  }

  /**
   * How many reads or writes the response counts as in the metrics. No client sees the redirect of
   * a forwarded request, which its follower sends to the next leader, or the 401 for the check of a
   * connection.
   */
  public int operations(RequestOutcome outcome) {
    boolean unseen =
        request.isConnectionCheck()
            || (request.isForwarded() && outcome == RequestOutcome.REDIRECTED);
    return unseen ? 0 : operations;
  }

  /** Call this before the response is passed on. */
  public void countAs(int count) {
    operations = count;
  }

  public void match(Routes.Match found) {
    match = found;
  }

  /**
   * Returns how the node serves the route, which is known before the body is read. Thread-safe
   * after dispatch.
   */
  public Routes.Match match() {
    Routes.Match found = match;
    if (found == null) {
      throw new IllegalStateException("the request has not been routed yet");
    }
    return found;
  }

  /** Returns the request's kind for metrics; {@code OTHER} if it was rejected before routing. */
  public RequestKind kind() {
    Routes.Match found = match;
    return found == null ? RequestKind.OTHER : found.kind();
  }

  public void body(byte[] content) {
    body = content;
  }

  /** Sets a body that only {@link #retainBody} returns. The caller releases it after dispatch. */
  public void lendBody(ByteBuf content) {
    lentBody = content;
  }

  /** Returns the body of a peer's request during dispatch. The caller must release it. */
  public ByteBuf retainBody() {
    return lentBody == null ? Unpooled.wrappedBuffer(body) : lentBody.retain();
  }

  /** Releases the body after dispatch, because the response may take a long time. */
  public void dropBody() {
    body = NO_BODY;
    lentBody = null;
  }

  /** Returns the complete body. Empty after dispatch, and for routes without a body. */
  public byte[] body() {
    return body;
  }

  /**
   * Drops the parts of a large head that the encoding of the response does not use. No budget
   * covers a completed request whose response waits behind another.
   */
  public void shrink() {
    dropBody();
    request = request.shrunk();
  }

  /** Whether an earlier write of keys on this connection has no response yet. */
  public boolean followsPendingWrite() {
    return connection.hasPendingWriteBefore(this);
  }

  /** Returns the bytes of earlier responses that the client has yet to read. */
  public long unreadBytesBefore() {
    return connection.unreadBytesBefore(this);
  }

  /** Returns a number that is the same for all requests of this connection. Thread-safe. */
  public int connectionNumber() {
    return System.identityHashCode(connection);
  }

  /** Returns the connection's event loop. */
  public EventLoop loop() {
    return connection.loop();
  }

  /** Returns who has sent the request. Thread-safe, also after the response or a disconnect. */
  public Client client() {
    return caller().client(request.login().name(), request.forwardedFor());
  }

  /** Returns the remote end of the connection. */
  public Caller caller() {
    return connection.caller();
  }

  /** Returns the node's budget for requests that wait outside the core. */
  public WaitBudget waits() {
    return connection.waits();
  }

  /** Returns the queues that all connections of the event loop share. */
  public LoopTurns turns() {
    return connection.turns();
  }

  /** Marks this administrative request for the audit log. */
  public void audit() {
    audited = true;
  }

  public boolean isAudited() {
    return audited;
  }

  /** Returns the connection's activity record. */
  public ConnectionActivity traffic() {
    return connection.traffic();
  }

  /** Sets the response. Only the first call has an effect. Thread-safe. */
  public void respond(Response result) {
    connection.complete(this, result);
  }

  /** Closes the connection without a response. Call on the connection's event loop. */
  public void hangUp() {
    connection.hangUp();
  }

  /** Responds with the first validation error. */
  public void refuse(ValidationErrors errors) {
    respond(refusal(errors));
  }

  public Response refusal(ValidationErrors errors) {
    return refusal(Problem.of(errors.code(), errors.detail()));
  }

  /** Logs an internal error and responds with 500. A write may have been applied regardless. */
  public void fail(Throwable cause) {
    LOG.error("{} {} failed", request.method(), request.path(), cause);
    Problem problem = Problem.internal();
    respond(
        (request.isWrite() ? problem.outcome(Problem.Outcome.UNKNOWN) : problem)
            .toResponse()
            .closing());
  }

  /** Responds with a problem. For a write, the outcome is {@code not_applied}. */
  public void refuse(Problem problem) {
    respond(refusal(problem));
  }

  public Response refusal(Problem problem) {
    return (request.isWrite() ? problem.outcome(Problem.Outcome.NOT_APPLIED) : problem)
        .toResponse();
  }

  /** Sends 100 Continue once all earlier responses are written. */
  public void sendContinue() {
    awaitsContinue = true;
    connection.sendContinue();
  }

  public boolean awaitsContinue() {
    return awaitsContinue;
  }

  /** Called when the body has arrived or 100 Continue has been sent. */
  public void stopAwaiting() {
    awaitsContinue = false;
  }

  /** Records when the request was first dispatched, so that waiting counts against its timeout. */
  public void markWaitStart(long startNanos) {
    waitStartNanos = startNanos;
  }

  /** Returns when the request's timeout started: now, unless the request has already waited. */
  public long startNanos(long nowNanos) {
    return waitStartNanos == 0 ? nowNanos : waitStartNanos;
  }

  /** Sets the callback for when the request is abandoned. Call on the connection's event loop. */
  public void whenDropped(Runnable dropped) {
    onDrop = dropped;
  }

  /** As {@link #whenDropped(Runnable)}, with a callback for {@link #endWait}. */
  public void whenDropped(Runnable dropped, Runnable waitEnded) {
    onDrop = new WaitCallbacks(dropped, waitEnded);
  }

  /** Both callbacks share one field, which keeps other exchanges small. */
  private record WaitCallbacks(Runnable dropped, Runnable waitEnded) implements Runnable {
    @Override
    public void run() {
      dropped.run();
    }
  }

  /** Makes a waiting write respond soon, because this node stops. */
  public void endWait() {
    if (response == null && onDrop instanceof WaitCallbacks callbacks) {
      callbacks.waitEnded().run();
    }
  }

  /** Abandons the request, because the response can no longer be delivered. */
  public void drop() {
    Runnable dropped = onDrop;
    if (dropped != null) {
      dropped.run();
    }
  }

  public @Nullable Response response() {
    return response;
  }

  public void setResponse(Response result) {
    response = result;
  }
}
