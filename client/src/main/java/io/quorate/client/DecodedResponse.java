package io.quorate.client;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Response;
import java.util.Set;

/**
 * A response with its parsed body.
 *
 * @param fromNode whether the response has the expected {@link ResponseShape}
 */
record DecodedResponse(Response raw, JsonObject json, boolean fromNode) {
  /** A node's statuses after which another attempt may succeed. */
  private static final Set<Integer> TRANSIENT = Set.of(307, 408, 429, 500, 502, 503, 504);

  /** A proxy's statuses that every further attempt would get, too. */
  private static final Set<Integer> PROXY_REFUSALS = Set.of(400, 401, 403, 407, 413, 414, 431);

  static final String TRANSACTIONS_UNSUPPORTED =
      "check, get and add in a batch need release 1.1 or later; upgrade all nodes";

  int status() {
    return raw.status();
  }

  /** Whether another attempt is pointless. */
  boolean isFinal() {
    return fromNode ? !TRANSIENT.contains(status()) : PROXY_REFUSALS.contains(status());
  }

  /** The body of a final response, unless that is a refusal. */
  JsonObject result() {
    if (status() != 200) {
      throw rejected();
    }
    return json;
  }

  RejectedException rejected() {
    long item = json.getLong("item", 1);
    return new RejectedException(status(), (item > 1 ? "item " + item + ": " : "") + describe());
  }

  String describe() {
    if (Quorum.refusesZones(raw)) {
      return Quorum.ZONES_UNSUPPORTED;
    }
    if (Quorum.refusesAuto(raw)) {
      return Quorum.AUTO_UNSUPPORTED;
    }
    if (status() == 400
        && json.getString("detail", "").matches(".*op=(check|get|add): op takes put or delete.*")) {
      return TRANSACTIONS_UNSUPPORTED;
    }
    if (status() == 400 && raw.describe().startsWith("ttl=lease:")) {
      return "the leader is of an earlier release, which has no leases; upgrade all nodes";
    }
    if (status() == 400
        && (raw.describe().startsWith("ttl=" + Operation.GRACED)
            || raw.describe().contains(": grace is not a field of an item"))) {
      return "the leader is of release 1.1 or earlier, which has no grace periods; upgrade all nodes";
    }
    return fromNode ? raw.describe() : "not a node's response to this request: " + raw.describe();
  }
}
