package io.quorate.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.quorate.access.Client;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.core.kv.WriteRequest;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.RequestTarget;
import io.quorate.http.text.SequenceHeader;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.NodeServices;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request and its eventual response. Owned by the connection's event loop; other threads may
 * call the methods that are marked thread-safe.
 */
public sealed class Exchange permits SampledExchange {

  /**
   * The header that marks a forwarded request. {@code Via} cannot, because a proxy may have any
   * name.
   */
  public static final String FORWARDED = "quorate-forwarded";

  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
  private static final byte[] NO_BODY = {};

  /** The heap of an exchange with an empty head. */
  private static final long BYTES = 350;

  /** The heap of a header field, beyond its name and value. */
  private static final long FIELD_BYTES = 120;

  /** A completed request keeps a head that retains no more than this. */
  private static final long SMALL_HEAD_BYTES = 2048;

  /** A query of this length may retain {@link #SMALL_HEAD_BYTES}. */
  private static final int SMALL_QUERY_LENGTH = 256;

  private final Connection connection;
  private final HttpMethod method;
  private final HttpHeaders headers;

  /** Null for a fast-path request, which has a {@link #form} instead. */
  private final @Nullable HttpRequest head;

  /** Set only for a fast-path request, as are {@link #fastPathKey} and {@link #fastPathQuery}. */
  private final FastPathRequest.@Nullable Form form;

  private final byte @Nullable [] fastPathKey;
  private Query fastPathQuery;
  private final boolean keepAlive;
  private final long declaredLength;
  private final Login login;
  private final List<String> authorizations;
  private final @Nullable String fastPathCluster;
  private final @Nullable SequenceHeader fastPathSequence;

  /** Copied from the headers, which {@link #shrink} may clear while the core has the write. */
  private final @Nullable String forwardedFor;

  private @Nullable RequestTarget target;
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

  public Exchange(Connection connection, HttpRequest head) {
    this.connection = connection;
    this.method = head.method();
    this.headers = head.headers();
    this.forwardedFor = ForwardedFor.find(headers);
    this.head = head;
    this.form = null;
    this.fastPathKey = null;
    this.fastPathQuery = Query.NONE;
    this.fastPathCluster = null;
    this.fastPathSequence = null;
    this.keepAlive = HttpUtil.isKeepAlive(head);
    this.declaredLength =
        head.decoderResult().isFailure() ? -1 : HttpUtil.getContentLength(head, -1L);
    this.authorizations = head.headers().getAll(HttpHeaderNames.AUTHORIZATION);
    this.login =
        connection.caller().login(authorizations, head.headers().contains(HttpHeaderNames.VIA));
  }

  /** Wraps a fast-path request, which already has its body and route. */
  public Exchange(Connection connection, FastPathRequest request) {
    this.connection = connection;
    this.method = request.form().method();
    this.headers = request.headers();
    this.forwardedFor = ForwardedFor.find(headers);
    this.head = null;
    this.form = request.form();
    this.fastPathKey = request.key();
    this.fastPathQuery = request.query();
    this.fastPathCluster = request.cluster();
    this.fastPathSequence = request.sequence();
    this.keepAlive = true;
    this.declaredLength = request.form().hasBody() ? request.body().length : -1;
    this.match = request.form().match();
    this.login = request.login();
    this.authorizations =
        request.authorization().length == 0
            ? List.of()
            : List.of(new String(request.authorization(), StandardCharsets.ISO_8859_1));
    this.body = request.body();
  }

  /** Returns the decoded head. A fast-path request has none. */
  public HttpRequest head() {
    HttpRequest decoded = head;
    if (decoded == null) {
      throw new IllegalStateException("a fast-path request has no decoded head");
    }
    return decoded;
  }

  /** Thread-safe. */
  public HttpMethod method() {
    return method;
  }

  /**
   * Returns the request headers. Of a fast-path request, at most Accept: its other relevant headers
   * have methods of their own.
   */
  public HttpHeaders headers() {
    return headers;
  }

  /** Returns the cluster ID header of a peer request, or null. */
  public @Nullable String cluster() {
    return head == null ? fastPathCluster : head.headers().get(NodeServices.CLUSTER);
  }

  /** Returns the idempotency key of a fast-path request, which {@link #headers} omits, or null. */
  public @Nullable SequenceHeader fastPathSequence() {
    return fastPathSequence;
  }

  public boolean hasIdempotencyKey() {
    return fastPathSequence != null || headers().contains(SequenceHeader.NAME);
  }

  public RequestTarget target() {
    RequestTarget cached = target;
    if (cached == null) {
      cached =
          form == null ? RequestTarget.of(head().uri()) : form.target(fastPathKey, fastPathQuery);
      target = cached;
    }
    return cached;
  }

  /**
   * Returns the Location that redirects this request to another node. A TLS client is never
   * redirected to plaintext.
   *
   * @param url the node's URL, without a trailing slash
   */
  public String locationAt(String url) {
    return target().at(caller().isEncrypted() ? url.replaceFirst("^http:", "https:") : url);
  }

  /** Returns the path, which for a fast-path request ends before the key. */
  String routePath() {
    return form == null ? target().path() : form.path();
  }

  public Query query() {
    return form == null ? target().query() : fastPathQuery;
  }

  /** Replaces the query, for a request that goes on at another node. */
  public void setQuery(Query query) {
    target = target().with(query.text());
    fastPathQuery = query;
  }

  /** Whether this is a write that may wait for its condition. */
  public boolean isWaitingWrite() {
    return query().has(QueryParameter.WAIT)
        && isWrite()
        && isKeyValueRequest()
        && !target().path().equals(Paths.KEY_LIST);
  }

  /** Returns the key that follows {@link Paths#KEYS} in the path. */
  public Key key(ValidationErrors errors) {
    return fastPathKey == null
        ? PercentEncoding.key(target().path().substring(Paths.KEYS.length()), errors)
        : PercentEncoding.key(fastPathKey, errors);
  }

  /** Whether the request modifies state, so that an error response must state its outcome. */
  public boolean isWrite() {
    return !isHead() && !method.equals(HttpMethod.GET);
  }

  /** Records that this batch changes nothing, so a refusal may replace its response. */
  public void markReadOnlyBatch() {
    readOnlyBatch = true;
  }

  public boolean isReadOnlyBatch() {
    return readOnlyBatch;
  }

  /** Whether this renews or deletes one key, which a lock's holder does however short memory is. */
  public boolean isRenewalOrDelete() {
    return (method.equals(HttpMethod.PATCH) || method.equals(HttpMethod.DELETE) || isRenewingPut())
        && target().path().startsWith(Paths.KEYS);
  }

  /** As {@link #isRenewalOrDelete}, but of the deletes only those of a given revision. */
  public boolean keepsOrFreesLock() {
    return isRenewalOrDelete() && (method.equals(HttpMethod.PATCH) || hasIfMatch());
  }

  private boolean hasIfMatch() {
    return headers.contains(HttpHeaderNames.IF_MATCH) || query().has(QueryParameter.IF_MATCH);
  }

  private boolean isRenewingPut() {
    return method.equals(HttpMethod.PUT)
        && declaredLength >= 0
        && declaredLength <= WriteRequest.SMALL_BYTES
        && query().has(QueryParameter.TTL)
        && hasIfMatch();
  }

  public boolean isHead() {
    return method.equals(HttpMethod.HEAD);
  }

  public boolean keepAlive() {
    return keepAlive;
  }

  /** Whether the client supports chunked encoding. If not, closing the connection ends the body. */
  public boolean supportsChunked() {
    return head == null || head.protocolVersion().isKeepAliveDefault();
  }

  /** Returns the Content-Length, or -1 if there is none. */
  public long declaredLength() {
    return declaredLength;
  }

  /** Whether a body follows the head. */
  public boolean announcesBody() {
    return declaredLength > 0 || (head != null && HttpUtil.isTransferEncodingChunked(head));
  }

  /** Whether this is a key-value request, as opposed to a peer or administrative request. */
  public boolean isKeyValueRequest() {
    if (form != null) {
      return form.fromClient();
    }
    String path = target().path();
    return path.startsWith(Paths.KEY_LIST)
        || path.equals(Paths.BATCH)
        || path.equals(Paths.WRITE_LIST);
  }

  /**
   * How many reads or writes the response counts as in the metrics. No client sees the redirect of
   * a forwarded request, which its follower sends to the next leader.
   */
  public int operations(RequestOutcome outcome) {
    return forwardedFor != null && outcome == RequestOutcome.REDIRECTED ? 0 : operations;
  }

  /** Call this before the response is passed on. */
  public void countAs(int count) {
    operations = count;
  }

  /** Whether this is a peer request. */
  public boolean isPeerRequest() {
    return form == null ? target().path().startsWith(Paths.REPLICATION) : !form.fromClient();
  }

  public void match(Routes.Match found) {
    match = found;
  }

  /**
   * Returns the matched route, which is known before the body is read. Thread-safe after dispatch.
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

  /** Returns about how much heap the request retains while it waits, without its body. */
  public long heapBytes() {
    long bytes = BYTES + query().heapBytes();
    if (head == null) {
      int keyBytes = fastPathKey == null ? 0 : fastPathKey.length;
      return bytes + keyBytes + (authorizations.isEmpty() ? 0 : authorizations.get(0).length());
    }
    bytes += 2L * head.uri().length();
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      bytes += FIELD_BYTES + field.getKey().length() + field.getValue().length();
    }
    return bytes;
  }

  /**
   * Drops the parts of a large head that the encoding of the response does not use. No budget
   * covers a completed request whose response waits behind another.
   */
  public void shrink() {
    dropBody();
    if (head == null
        ? fastPathQuery.text().length() <= SMALL_QUERY_LENGTH
        : head.decoderResult().isFailure() || heapBytes() <= SMALL_HEAD_BYTES) {
      return;
    }
    String wait = isWaitingWrite() ? "wait&" : "";
    setQuery(new Query(wait + IgnoredParameters.reportedNames(this)));
    if (head != null) {
      head.setUri(target().raw());
      String origin = headers.get(HttpHeaderNames.ORIGIN);
      headers.clear();
      if (origin != null) {
        headers.set(HttpHeaderNames.ORIGIN, origin);
      }
    }
  }

  /** Whether this is a write of keys that must not overtake another. Only a renewal may. */
  public boolean keepsWriteOrder() {
    return isWrite() && isKeyValueRequest() && !method.equals(HttpMethod.PATCH);
  }

  /** Whether an earlier write of keys on this connection has no response yet. */
  public boolean followsPendingWrite() {
    return connection.hasPendingWriteBefore(this);
  }

  /** Whether a follower has forwarded the request to this node. */
  public boolean isForwarded() {
    return forwardedFor != null;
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

  /** Returns the caller's identity and permissions. */
  public Login login() {
    return login;
  }

  /** Returns who has sent the request. Thread-safe, also after the response or a disconnect. */
  public Client client() {
    return caller().client(login.name(), forwardedFor);
  }

  /** Returns the values of the Authorization header. */
  public List<String> authorizations() {
    return authorizations;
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
    LOG.error("{} {} failed", method, target().path(), cause);
    Problem problem = Problem.internal();
    respond(
        (isWrite() ? problem.outcome(Problem.Outcome.UNKNOWN) : problem).toResponse().closing());
  }

  /** Responds with a problem. For a write, the outcome is {@code not_applied}. */
  public void refuse(Problem problem) {
    respond(refusal(problem));
  }

  public Response refusal(Problem problem) {
    return (isWrite() ? problem.outcome(Problem.Outcome.NOT_APPLIED) : problem).toResponse();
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
