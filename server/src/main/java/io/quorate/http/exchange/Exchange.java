package io.quorate.http.exchange;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.http.text.Faults;
import io.quorate.http.text.PercentCode;
import io.quorate.http.text.Query;
import io.quorate.http.text.Target;
import io.quorate.replication.api.NodeServices;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request on its way to its answer. Owned by its connection's loop; only {@link #respond} may be
 * called from elsewhere.
 */
public final class Exchange {

  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
  private static final byte[] NO_BODY = {};

  private final Connection connection;
  private final HttpMethod method;

  /** Null for a plain request, which has a {@link #form} instead. */
  private final @Nullable HttpRequest head;

  /** Null unless the request is plain. {@link #plainKey} and {@link #plainQuery} belong to it. */
  private final PlainRequest.@Nullable Form form;

  private final @Nullable Key plainKey;
  private final Query plainQuery;
  private final boolean keepAlive;
  private final long declaredLength;
  private final Login login;
  private final List<String> authorizations;
  private final @Nullable String plainCluster;

  private @Nullable Target target;
  private Routes.@Nullable Match match;
  private byte[] body = NO_BODY;

  /** Whether the client waits for 100 before it sends the body. */
  private boolean awaitsContinue;

  /** Null until it is known. */
  private @Nullable Response respond;

  private @Nullable Runnable onDrop;
  private boolean audited;

  /** Since when it has waited for a leader; 0 if it has not. */
  private long waitsSinceNanos;

  public Exchange(Connection connection, HttpRequest head) {
    this.connection = connection;
    this.method = head.method();
    this.head = head;
    this.form = null;
    this.plainKey = null;
    this.plainQuery = Query.NONE;
    this.plainCluster = null;
    this.keepAlive = HttpUtil.isKeepAlive(head);
    this.declaredLength =
        head.decoderResult().isFailure() ? -1 : HttpUtil.getContentLength(head, -1L);
    this.authorizations = head.headers().getAll(HttpHeaderNames.AUTHORIZATION);
    this.login =
        connection.caller().login(authorizations, head.headers().contains(HttpHeaderNames.VIA));
  }

  /** A request whose body is already there and whose route is known. */
  public Exchange(Connection connection, PlainRequest plain) {
    this.connection = connection;
    this.method = plain.form().method();
    this.head = null;
    this.form = plain.form();
    this.plainKey = plain.key();
    this.plainQuery = plain.query();
    this.plainCluster = plain.cluster();
    this.keepAlive = true;
    this.declaredLength = plain.form().bodied() ? plain.body().length : -1;
    this.match = plain.form().match();
    this.login = plain.login();
    this.authorizations =
        plain.authorization().length == 0
            ? List.of()
            : List.of(new String(plain.authorization(), StandardCharsets.ISO_8859_1));
    this.body = plain.body();
  }

  /** The decoded head; a plain request has none. */
  public HttpRequest head() {
    HttpRequest decoded = head;
    if (decoded == null) {
      throw new IllegalStateException("a plain request has no decoded head");
    }
    return decoded;
  }

  public HttpMethod method() {
    return method;
  }

  /** The fields that an answer may depend on; a plain request has none of them. */
  public HttpHeaders headers() {
    return head == null ? EmptyHttpHeaders.INSTANCE : head.headers();
  }

  /** The header in which another node names its cluster; null if there is none. */
  public @Nullable String cluster() {
    return head == null ? plainCluster : head.headers().get(NodeServices.CLUSTER);
  }

  public Target target() {
    Target known = target;
    if (known == null) {
      known = form == null ? Target.of(head().uri()) : form.target(plainKey, plainQuery);
      target = known;
    }
    return known;
  }

  /**
   * The URL of the same target at another node, as a Location takes it. A client that came with TLS
   * is not sent on without it.
   *
   * @param url of the node, without a slash at the end
   */
  public String at(String url) {
    return target().at(caller().isEncrypted() ? url.replaceFirst("^http:", "https:") : url);
  }

  public Query query() {
    return form == null ? target().query() : plainQuery;
  }

  /** The key that follows {@link Paths#KEYS} in its path. */
  public Key key(Faults faults) {
    Key known = plainKey;
    return known == null
        ? PercentCode.key(target().path().substring(Paths.KEYS.length()), faults)
        : known;
  }

  /** Whether it asks for a change, so that a failure must tell what became of it. */
  public boolean isWrite() {
    return !isHead() && !method.equals(HttpMethod.GET);
  }

  public boolean isHead() {
    return method.equals(HttpMethod.HEAD);
  }

  public boolean keepAlive() {
    return keepAlive;
  }

  /** Whether the client takes a body in chunks; for others, it ends with the connection. */
  public boolean takesChunks() {
    return head == null || head.protocolVersion().isKeepAliveDefault();
  }

  /** The length of the body as the head declares it; -1 if it does not. */
  public long declaredLength() {
    return declaredLength;
  }

  /** Whether a body follows the head. */
  public boolean announcesBody() {
    return declaredLength > 0 || (head != null && HttpUtil.isTransferEncodingChunked(head));
  }

  /** Whether it is for keys, and neither from another node nor about this one. */
  public boolean isOfKeys() {
    if (form != null) {
      return form.keyed();
    }
    String path = target().path();
    return path.startsWith(Paths.KEY_LIST) || path.equals(Paths.BATCH);
  }

  /** Whether it is a request of another node. */
  public boolean isOfNode() {
    return form == null ? target().path().startsWith(Paths.REPLICATION) : !form.keyed();
  }

  public void match(Routes.Match found) {
    match = found;
  }

  /** The route that answers it; known before its body is read. */
  public Routes.Match match() {
    Routes.Match found = match;
    if (found == null) {
      throw new IllegalStateException("no route was looked for");
    }
    return found;
  }

  /** What it counts as; {@code OTHER} if it was refused before its route was looked up. */
  public RequestKind asked() {
    Routes.Match found = match;
    return found == null ? RequestKind.OTHER : found.asked();
  }

  public void body(byte[] whole) {
    body = whole;
  }

  /** Frees the body once it has been read, because the request may wait long for its answer. */
  public void dropBody() {
    body = NO_BODY;
  }

  /** The complete body; empty once the action has been called, and if the route takes none. */
  public byte[] body() {
    return body;
  }

  /** Its connection's loop. */
  public EventLoop loop() {
    return connection.loop();
  }

  /** Who sent it, and what he may do. */
  public Login login() {
    return login;
  }

  /** What its sender has shown: the values of Authorization. */
  public List<String> authorizations() {
    return authorizations;
  }

  /** Who is at the other end of its connection. */
  public Caller caller() {
    return connection.caller();
  }

  /** Has its answer logged, because it is about the cluster. */
  public void audit() {
    audited = true;
  }

  public boolean isAudited() {
    return audited;
  }

  /** What has come on its connection. */
  public Traffic traffic() {
    return connection.traffic();
  }

  /** Answers it, once; later calls are ignored. Any thread. */
  public void respond(Response given) {
    connection.complete(this, given);
  }

  /** Closes its connection without an answer. On the connection's loop. */
  public void hangUp() {
    connection.hangUp();
  }

  /** Answers with what is wrong with it. */
  public void refuse(Faults faults) {
    respond(refusal(faults));
  }

  public Response refusal(Faults faults) {
    return refusal(Problem.of(faults.status(), faults.detail()));
  }

  /**
   * Answers 500 after a fault of this node, and logs the fault. A write may have been applied all
   * the same.
   */
  public void fail(Throwable cause) {
    LOG.error("{} {} failed", method, target().path(), cause);
    Problem problem = Problem.internal();
    respond((isWrite() ? problem.outcome(Problem.Outcome.UNKNOWN) : problem).toResponse().closing());
  }

  /** Answers with a problem; for a write, it says that nothing was applied. */
  public void refuse(Problem problem) {
    respond(refusal(problem));
  }

  public Response refusal(Problem problem) {
    return (isWrite() ? problem.outcome(Problem.Outcome.NOT_APPLIED) : problem).toResponse();
  }

  /** Tells the client to send the body, as soon as all earlier requests are answered. */
  public void askForBody() {
    awaitsContinue = true;
    connection.askForBody();
  }

  public boolean awaitsContinue() {
    return awaitsContinue;
  }

  /** The body came, or the client was told to send it. */
  public void stopAwaiting() {
    awaitsContinue = false;
  }

  /** It was taken up then, and has waited since. */
  public void waitsSince(long takenNanos) {
    waitsSinceNanos = takenNanos;
  }

  /** When its timeout began: now, unless it has waited before. */
  public long takenNanos(long nowNanos) {
    return waitsSinceNanos == 0 ? nowNanos : waitsSinceNanos;
  }

  /** Sets what runs when nobody waits for the answer any more. On the connection's loop. */
  public void whenDropped(Runnable dropped) {
    onDrop = dropped;
  }

  /** To be called when nobody waits for the answer any more. */
  public void drop() {
    Runnable dropped = onDrop;
    if (dropped != null) {
      dropped.run();
    }
  }

  public @Nullable Response known() {
    return respond;
  }

  public void know(Response given) {
    respond = given;
  }
}
