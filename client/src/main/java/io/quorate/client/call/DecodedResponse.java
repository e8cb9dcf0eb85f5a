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
    return fromNode ? raw.describe() : "not a node's response to this request: " + raw.describe();
  }
}
