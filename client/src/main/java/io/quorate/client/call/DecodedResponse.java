package io.quorate.client.call;

import io.quorate.client.RejectedException;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Response;
import java.util.Set;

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

  static final String TRANSACTIONS_UNSUPPORTED =
      "check, get and add in a batch need release 1.1 or later; upgrade all nodes";

  /** Precedes the value of {@code w}, which nodes that would ignore zones then refuse. */
  public static final String ZONED = "zoned:";

  static final String ZONES_UNSUPPORTED =
      "the leader is of release 1.0 or earlier, which has no zones: upgrade all nodes";

  static final String AUTO_UNSUPPORTED =
      "the leader is of release 1.1 or earlier, which has no w=auto: upgrade all nodes, or give a number";

  public int status() {
    return raw.status();
  }

  /** Whether another attempt is pointless. */
  boolean isFinal() {
    return fromNode ? !TRANSIENT.contains(status()) : PROXY_REFUSALS.contains(status());
  }

  /** Only the detail tells this 503 from others. All releases word it so. */
  boolean isWatchLimit() {
    return fromNode && status() == 503 && raw.describe().contains("watches are open");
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
    return new RejectedException(status(), (item > 1 ? "item " + item + ": " : "") + describe());
  }

  public String describe() {
    if (refusesZones(raw)) {
      return ZONES_UNSUPPORTED;
    }
    if (refusesAuto(raw)) {
      return AUTO_UNSUPPORTED;
    }
    if (status() == 400
        && json.getString("detail", "").matches(".*op=(check|get|add): op takes put or delete.*")) {
      return TRANSACTIONS_UNSUPPORTED;
    }
    if (status() == 400 && raw.describe().startsWith("ttl=lease:")) {
      return "the leader is of an earlier release, which has no leases; upgrade all nodes";
    }
    if (status() == 400
        && (raw.describe().startsWith("ttl=" + Item.GRACED)
            || raw.describe().contains(": grace is not a field of an item"))) {
      return "the leader is of release 1.1 or earlier, which has no grace periods; upgrade all nodes";
    }
    if (status() == 400 && raw.describe().startsWith("limit=" + Calls.RANGED)) {
      return "the node is of release 1.1 or earlier, whose listings have no end, reverse, delimiter, count or min_version; upgrade all nodes";
    }
    if (status() == 400
        && raw.describe().matches(".*: (if_value|if_value_base64|ttl_if_new) is not a field.*")) {
      return "the leader is of release 1.1 or earlier, which has no if_value or ttl_if_new; upgrade all nodes";
    }
    return fromNode ? raw.describe() : "not a node's response to this request: " + raw.describe();
  }

  /** Whether a release without zones has refused a write because it requested some. */
  private static boolean refusesZones(Response response) {
    return response.status() == 400 && response.describe().startsWith("w=" + ZONED);
  }

  /** Whether a write was refused by a release that does not list {@code auto} as a quorum. */
  private static boolean refusesAuto(Response response) {
    return response.status() == 400
        && response.describe().startsWith("w=auto:")
        && !response.describe().contains(", auto");
  }

  /** Whether a release without zones has confirmed a retry, whose {@code w} it does not check. */
  static boolean ignoresZones(Response response) {
    return response.header("ignored-parameters").contains("zones");
  }
}
