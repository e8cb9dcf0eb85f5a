package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.ReadOnlyHttpHeaders;
import io.quorate.access.Login;
import io.quorate.http.text.Query;
import io.quorate.http.text.RequestTarget;
import io.quorate.http.text.SequenceHeader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A complete request decoded on the fast path. {@code FastPathHeadParser} defines which requests
 * qualify.
 *
 * @param key still percent-encoded; null if the form has no key
 * @param headers the Accept header, unless it accepts anything
 * @param body the complete body; empty if there is none
 * @param login the caller's identity
 * @param authorization the Authorization value; empty if there is none
 * @param cluster the cluster ID header of a peer request; null if there is none
 * @param sequence null if the request has no idempotency key
 */
@SuppressWarnings("ArrayRecordComponent") // handed over, never compared
public record FastPathRequest(
    Form form,
    byte @Nullable [] key,
    Query query,
    HttpHeaders headers,
    byte[] body,
    Login login,
    byte[] authorization,
    @Nullable String cluster,
    @Nullable SequenceHeader sequence) {

  /**
   * Not Netty's EmptyHttpHeaders, whose initialization can deadlock with that of its superclass.
   */
  public static final HttpHeaders NO_HEADERS = new ReadOnlyHttpHeaders(false);

  /**
   * A method and path that the fast path recognizes, with their route.
   *
   * @param path the full path, or the part before the key
   * @param linePrefix the method, a space and the path
   * @param hasKey whether a key follows the path
   * @param fromClient whether this is a key-value request, which may have a query
   * @param hasBody whether the request has a Content-Length and a body of that length
   * @param match the route
   */
  @SuppressWarnings("ArrayRecordComponent") // only compared with input, never modified
  public record Form(
      HttpMethod method,
      String path,
      byte[] linePrefix,
      boolean hasKey,
      boolean fromClient,
      boolean hasBody,
      Routes.Match match) {

    /** Returns the form for this method and path. A trailing slash means that a key follows. */
    public static Form of(Routes routes, HttpMethod method, String path) {
      return new Form(
          method,
          path,
          (method + " " + path).getBytes(StandardCharsets.US_ASCII),
          path.endsWith("/"),
          !path.startsWith(Paths.REPLICATION),
          method.equals(HttpMethod.PUT) || method.equals(HttpMethod.POST),
          routes.find(method, path).of(NO_HEADERS));
    }

    /** Reconstructs the target of the request line. */
    public RequestTarget target(byte @Nullable [] key, Query query) {
      String fullPath = key == null ? path : path + new String(key, StandardCharsets.US_ASCII);
      return RequestTarget.of(query.isEmpty() ? fullPath : fullPath + '?' + query.text());
    }
  }
}
