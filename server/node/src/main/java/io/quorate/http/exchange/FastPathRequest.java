package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Login;
import io.quorate.http.text.Query;
import io.quorate.http.text.SequenceHeader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A complete request decoded on the fast path. {@code FastPathHeadParser} defines which requests
 * qualify.
 *
 * @param match how the role that was current during decoding serves the route
 * @param body empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // handed over, never compared
public record FastPathRequest(Request request, Routes.Match match, byte[] body) {

  /**
   * A method and path that the fast path recognizes.
   *
   * @param subpath the fixed part after the route's path; empty if there is none
   * @param linePrefix the method, a space and the path
   * @param hasKey whether a key follows the path
   * @param hasBody whether the request has a Content-Length and a body of that length
   */
  @SuppressWarnings("ArrayRecordComponent") // only compared with input, never modified
  public record Form(
      Route route,
      HttpMethod method,
      byte[] subpath,
      byte[] linePrefix,
      boolean hasKey,
      boolean hasBody,
      Routes.Match match) {

    public static Form of(Routes routes, Route route, HttpMethod method, String subpath) {
      return new Form(
          route,
          method,
          subpath.getBytes(StandardCharsets.US_ASCII),
          (method + " " + route.path() + subpath).getBytes(StandardCharsets.US_ASCII),
          route.permission().keys() == Permission.Keys.IN_PATH,
          route.body() != Route.Body.IGNORED,
          routes.match(route).of(Request.NO_HEADERS));
    }
  }

  /** The parts of a head that the fast path has just parsed. */
  public interface Head {

    /** The key, still percent-encoded. */
    byte[] key();

    Query query();

    /** The Accept header, unless it accepts anything. */
    HttpHeaders headers();

    /** Whether the head has an Authorization header. */
    boolean hasLogin();

    /** Returns the caller's identity. */
    Login login(Caller caller);

    /** The value of Quorate-Cluster; null if there is none. */
    @Nullable String cluster();

    /** Null if the request has no idempotency key. */
    @Nullable SequenceHeader sequence();

    /** The value of {@link Request#FORWARDED}; null if there is none. */
    @Nullable String forwardedFor();

    /** The declared length of the body; -1 if there is no body. */
    int contentLength();
  }
}
