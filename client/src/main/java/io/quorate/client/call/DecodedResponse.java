package io.quorate.client.call;

import io.quorate.client.RejectedException;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Response;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A response with its parsed body.
 *
 * @param fromNode whether the response has the expected {@link ResponseShape}
 */
public record DecodedResponse(Response raw, JsonObject json, boolean fromNode) {
  /** A node's statuses after which another attempt may succeed. */
  private static final Set<Integer> TRANSIENT = Set.of(307, 408, 429, 500, 502, 503, 504);

  /** A proxy's statuses that every further attempt would get, too. */
  private static final Set<Integer> PROXY_REFUSALS = Set.of(400, 401, 403, 407, 413, 414, 431);

  /** The statuses for a body, a URL or headers above a limit. */
  private static final Set<Integer> SIZE_REFUSALS = Set.of(413, 414, 431);

  /** Whether a refusal is a proxy's, for the size of the request. Only a node names a code. */
  public static boolean exceedsProxyLimit(RejectedException refusal) {
    return refusal.code().isEmpty() && SIZE_REFUSALS.contains(refusal.status());
  }

  /**
   * Whether a proxy has refused the request for its size, so that no node has received all of it.
   * Any other refusal, such as a firewall's 403, may replace a node's confirmation.
   */
  boolean exceedsProxyLimit() {
    return !fromNode && SIZE_REFUSALS.contains(status());
  }

  public int status() {
    return raw.status();
  }

  /** Whether another attempt is pointless. */
  boolean isFinal() {
    return fromNode ? !TRANSIENT.contains(status()) : PROXY_REFUSALS.contains(status());
  }

  /** The code of a node's error; null if there is none. */
  public @Nullable String code() {
    return fromNode && status() != 200 ? json.getString("code") : null;
  }

  public boolean hasCode(String code) {
    return code.equals(code());
  }

  /** The body of a final response, unless that is a refusal. */
  public JsonObject result() {
    if (status() != 200) {
      throw rejected();
    }
    return json;
  }

  RejectedException rejected() {
    long item = json.getLong("item", 1);
    return new RejectedException(
        status(), (item > 1 ? "item " + item + ": " : "") + describe(), code());
  }

  public String describe() {
    if (exceedsProxyLimit()) {
      return "the request is too large for a proxy (status "
          + status()
          + "); send less at once, or raise the proxy's limit";
    }
    return fromNode ? raw.describe() : "not a node's response to this request: " + raw.describe();
  }
}
