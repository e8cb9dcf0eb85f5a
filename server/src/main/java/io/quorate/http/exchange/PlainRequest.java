package io.quorate.http.exchange;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.access.Login;
import io.quorate.core.data.Key;
import io.quorate.http.text.Query;
import io.quorate.http.text.Target;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A complete request that is plain, as defined in {@code PlainHead}.
 *
 * @param key null if its form has none
 * @param body the complete body; empty if there is none
 * @param login who sent it
 * @param authorization what he showed; empty if nothing
 * @param cluster the header in which a node names its cluster; null if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // handed over, never compared
public record PlainRequest(
    Form form,
    @Nullable Key key,
    Query query,
    byte[] body,
    Login login,
    byte[] authorization,
    @Nullable String cluster) {

  /**
   * What a kind of plain requests begins with, and who answers it.
   *
   * @param path the whole path, or the part before the key
   * @param beginning the method, a space and the path
   * @param keyed whether a key follows, and perhaps a query
   * @param bodied whether the head has a Content-Length, and a body of that length follows
   * @param match the route that answers
   */
  @SuppressWarnings("ArrayRecordComponent") // what has come is compared with it; never changed
  public record Form(
      HttpMethod method,
      String path,
      byte[] beginning,
      boolean keyed,
      boolean bodied,
      Routes.Match match) {

    /** The form of this method and path; after a slash at its end, a key follows. */
    public static Form of(Routes routes, HttpMethod method, String path) {
      return new Form(
          method,
          path,
          (method + " " + path).getBytes(StandardCharsets.US_ASCII),
          path.endsWith("/"),
          method.equals(HttpMethod.PUT) || method.equals(HttpMethod.POST),
          routes.find(method, path).of(EmptyHttpHeaders.INSTANCE));
    }

    /** The target as it stood in the request line. */
    public Target target(@Nullable Key key, Query query) {
      String whole = key == null ? path : path + key;
      return Target.of(query.isEmpty() ? whole : whole + '?' + query.text());
    }
  }
}
