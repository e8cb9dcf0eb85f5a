package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.ReadOnlyHttpHeaders;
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

/** The head of a request, with its {@link Route}. Both decoders produce it. Immutable. */
public final class Request {

  /**
   * The header that marks a forwarded request. {@code Via} cannot, because a proxy may have any
   * name.
   */
  public static final String FORWARDED = "quorate-forwarded";

  /**
   * The value of {@link #FORWARDED} with which a node requests a status only to check a new
   * connection.
   */
  public static final String CONNECTION_CHECK = "check";

  /** What a follower adds to {@code Via}. */
  public static final String VIA_FOLLOWER = "1.1 quorate";

  /**
   * Not Netty's EmptyHttpHeaders, whose initialization can deadlock with that of its superclass.
   */
  public static final HttpHeaders NO_HEADERS = new ReadOnlyHttpHeaders(false);

  /** The heap of a request with an empty head, and of its exchange. */
  private static final long BYTES = 350;

  /** The heap of a header field, beyond its name and value. */
  private static final int FIELD_BYTES = 120;

  /** A completed request keeps a head that retains no more than this. */
  private static final long SMALL_HEAD_BYTES = 2048;

  private final Route route;
  private final HttpMethod method;
  private final byte[] subpath;
  private final Query query;
  private final HttpHeaders headers;
  private final Login login;
  private final List<String> authorizations;
  private final @Nullable String cluster;
  private final @Nullable SequenceHeader sequence;
  private final @Nullable String forwardedFor;
  private final long declaredLength;
  private final boolean chunked;
  private final boolean keepAlive;
  private final boolean http11;
  private final boolean waitingWrite;

  /** The heap of the texts that are neither in {@link #headers} nor in {@link #query}. */
  private final int textBytes;

  /** Classifies a head from Netty's decoder. The head may be malformed. */
  public Request(HttpRequest head, Router router, Caller caller) {
    RequestTarget target = RequestTarget.of(head.uri());
    this.method = head.method();
    this.route = router.find(method, target.path());
    this.subpath = bytesFrom(route.path().length(), target.path());
    this.query = target.query();
    this.headers = head.headers();
    this.authorizations =
        headers.contains(HttpHeaderNames.AUTHORIZATION)
            ? headers.getAll(HttpHeaderNames.AUTHORIZATION)
            : List.of();
    this.login = caller.login(authorizations, headers.contains(HttpHeaderNames.VIA));
    this.cluster = headers.get(NodeServices.CLUSTER);
    this.sequence = null;
    this.forwardedFor = ForwardedFor.find(headers);
    this.declaredLength =
        head.decoderResult().isFailure() ? -1 : HttpUtil.getContentLength(head, -1L);
    this.chunked = declaredLength <= 0 && HttpUtil.isTransferEncodingChunked(head);
    this.keepAlive = HttpUtil.isKeepAlive(head);
    this.http11 = head.protocolVersion().isKeepAliveDefault();
    this.waitingWrite = waits(route, query);
    this.textBytes = 2 * head.uri().length();
  }

  /** Copies what the fast path has parsed. */
  public Request(FastPathRequest.Form form, FastPathRequest.Head head, Caller caller) {
    this.method = form.method();
    this.route = form.route();
    this.subpath = form.hasKey() ? head.key() : form.subpath();
    this.query = head.query();
    this.headers = head.headers();
    this.login = head.login(caller);
    this.authorizations =
        head.hasLogin()
            ? List.of(new String(caller.lastAuthorization(), StandardCharsets.ISO_8859_1))
            : List.of();
    this.cluster = head.cluster();
    this.sequence = head.sequence();
    this.forwardedFor = head.forwardedFor();
    this.declaredLength = head.contentLength();
    this.chunked = false;
    this.keepAlive = true;
    this.http11 = true;
    this.waitingWrite = waits(route, query);
    this.textBytes =
        subpath.length + (authorizations.isEmpty() ? 0 : authorizations.get(0).length());
  }

  private Request(Request original, Query query, HttpHeaders headers, int textBytes) {
    this.method = original.method;
    this.route = original.route;
    this.subpath = original.subpath;
    this.query = query;
    this.headers = headers;
    this.login = original.login;
    this.authorizations = original.authorizations;
    this.cluster = original.cluster;
    this.sequence = original.sequence;
    this.forwardedFor = original.forwardedFor;
    this.declaredLength = original.declaredLength;
    this.chunked = original.chunked;
    this.keepAlive = original.keepAlive;
    this.http11 = original.http11;
    this.waitingWrite = original.waitingWrite;
    this.textBytes = textBytes;
  }

  /** The decoder has made one character of each byte. */
  private static byte[] bytesFrom(int start, String path) {
    byte[] bytes = new byte[path.length() - start];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) path.charAt(start + i);
    }
    return bytes;
  }

  private static boolean waits(Route route, Query query) {
    return query.has(QueryParameter.WAIT)
        && route.parameters().contains(QueryParameter.WAIT.text());
  }

  private static int heapBytes(HttpHeaders headers) {
    int bytes = 0;
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      bytes += FIELD_BYTES + field.getKey().length() + field.getValue().length();
    }
    return bytes;
  }

  /** Returns about how much heap the request retains while it waits, without its body. */
  public long heapBytes() {
    return BYTES + query.heapBytes() + textBytes + (headers.isEmpty() ? 0 : heapBytes(headers));
  }

  /** Returns the same request with another query. */
  public Request with(Query other) {
    return new Request(this, other, headers, textBytes);
  }

  /** Leaves out the parts of a large head that the encoding of the response does not use. */
  Request shrunk() {
    if (heapBytes() <= SMALL_HEAD_BYTES) {
      return this;
    }
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    HttpHeaders kept =
        origin == null
            ? NO_HEADERS
            : new ReadOnlyHttpHeaders(false, HttpHeaderNames.ORIGIN, origin);
    return new Request(
        this, new Query(IgnoredParameters.reportedNames(this)), kept, subpath.length);
  }

  public Route route() {
    return route;
  }

  public HttpMethod method() {
    return method;
  }

  /** The path, for messages. To tell requests apart, use {@link #route}. */
  public String path() {
    return route.path() + subpath();
  }

  /** The part of the path after the route's, still percent-encoded. */
  public String subpath() {
    return new String(subpath, StandardCharsets.ISO_8859_1);
  }

  /** Parses the subpath as a key. */
  public Key key(ValidationErrors errors) {
    return PercentEncoding.key(subpath, errors);
  }

  public Query query() {
    return query;
  }

  /** The path and the query, in the characters that a request line or a header may have. */
  public String target() {
    return PercentEncoding.printable(query.isEmpty() ? path() : path() + '?' + query.text());
  }

  /**
   * The headers, which must not be modified. The fast path leaves out all but Accept: its other
   * relevant headers have methods of their own.
   */
  public HttpHeaders headers() {
    return headers;
  }

  /** The caller's identity and permissions. */
  public Login login() {
    return login;
  }

  /** The values of the Authorization header. */
  public List<String> authorizations() {
    return authorizations;
  }

  /** The cluster header of a request from another node, or null. */
  public @Nullable String cluster() {
    return cluster;
  }

  /**
   * The idempotency key if the fast path has parsed it, and {@link #headers} omits it; else null.
   */
  public @Nullable SequenceHeader sequence() {
    return sequence;
  }

  public boolean hasIdempotencyKey() {
    return sequence != null || headers.contains(SequenceHeader.NAME);
  }

  /** Whether a follower has forwarded the request to this node. */
  public boolean isForwarded() {
    return forwardedFor != null;
  }

  public boolean isConnectionCheck() {
    return route == Route.STATUS && CONNECTION_CHECK.equals(forwardedFor);
  }

  @Nullable String forwardedFor() {
    return forwardedFor;
  }

  /** The Content-Length, or -1 if there is none. */
  public long declaredLength() {
    return declaredLength;
  }

  /** Whether a body follows the head. */
  public boolean announcesBody() {
    return declaredLength > 0 || chunked;
  }

  public boolean keepAlive() {
    return keepAlive;
  }

  /** A client of HTTP/1.0 supports neither chunked encoding nor 100 Continue. */
  public boolean isHttp11() {
    return http11;
  }

  public boolean isHead() {
    return method.equals(HttpMethod.HEAD);
  }

  public boolean isPeerRequest() {
    return route == Route.REPLICATION;
  }

  /** Whether the request modifies state, so that an error response must state its outcome. */
  public boolean isWrite() {
    return !isHead() && !method.equals(HttpMethod.GET);
  }

  /** Whether this is a write that may wait for its condition. */
  public boolean isWaitingWrite() {
    return waitingWrite;
  }

  /** Whether this is a write of keys that must not overtake another. Only a renewal may. */
  public boolean keepsWriteOrder() {
    return isWrite() && route.isForKeys() && route != Route.RENEW_KEY;
  }

  /** Whether this renews or deletes one key, which a lock's holder does however short memory is. */
  public boolean isRenewalOrDelete() {
    return route == Route.RENEW_KEY || route == Route.DELETE_KEY || isRenewingPut();
  }

  /** As {@link #isRenewalOrDelete}, but of the deletes only those of a given revision. */
  public boolean keepsOrFreesLock() {
    return route == Route.RENEW_KEY || (isRenewalOrDelete() && hasIfMatch());
  }

  private boolean isRenewingPut() {
    return route == Route.PUT_KEY
        && declaredLength >= 0
        && declaredLength <= WriteRequest.SMALL_BYTES
        && query.has(QueryParameter.TTL)
        && hasIfMatch();
  }

  private boolean hasIfMatch() {
    return headers.contains(HttpHeaderNames.IF_MATCH) || query.has(QueryParameter.IF_MATCH);
  }
}
